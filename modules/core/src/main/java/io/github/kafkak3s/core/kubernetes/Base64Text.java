package io.github.kafkak3s.core.kubernetes;

import java.util.Optional;

/** Validates base64 like the API server: Go's padded standard encoding, ignoring line breaks. */
public final class Base64Text {
  private Base64Text() {}

  /** Returns an error message, or empty if the text is valid base64. */
  public static Optional<String> validationError(String text) {
    int length = 0;
    int padding = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '\n' || c == '\r') {
        continue;
      }
      boolean isPadding = c == '=' && length % 4 >= 2;
      if (isPadding) {
        padding++;
      } else if (padding > 0 || !isBase64Character(c)) {
        return Optional.of("there is an illegal character at byte " + i);
      }
      length++;
    }
    return length % 4 == 0
        ? Optional.empty()
        : Optional.of("its length, %s, is not a multiple of 4".formatted(length));
  }

  /** Returns the number of bytes that valid base64 text decodes to. */
  public static long decodedLength(String text) {
    long characters = 0;
    for (char c : text.toCharArray()) {
      characters += isBase64Character(c) ? 1 : 0;
    }
    return characters * 3 / 4;
  }

  private static boolean isBase64Character(char c) {
    return c >= 'A' && c <= 'Z'
        || c >= 'a' && c <= 'z'
        || c >= '0' && c <= '9'
        || c == '+'
        || c == '/';
  }
}
