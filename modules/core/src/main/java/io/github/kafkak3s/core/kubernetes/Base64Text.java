package io.github.kafkak3s.core.kubernetes;

import java.util.Optional;

/** Validates base64 like the API server: Go's padded standard encoding, ignoring line breaks. */
public final class Base64Text {
  /** 1 for each character of the alphabet. A table avoids a mispredicted branch per character. */
  private static final byte[] ALPHABET = new byte[128];

  static {
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"
        .chars()
        .forEach(c -> ALPHABET[c] = 1);
  }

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
      } else if (padding > 0 || countIfBase64(c) == 0) {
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
    for (int i = 0; i < text.length(); i++) {
      characters += countIfBase64(text.charAt(i));
    }
    return characters * 3 / 4;
  }

  private static int countIfBase64(char c) {
    return c < ALPHABET.length ? ALPHABET[c] : 0;
  }
}
