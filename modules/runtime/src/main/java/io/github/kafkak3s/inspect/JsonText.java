package io.github.kafkak3s.inspect;

import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes JSON. The program runs without a JSON library, to start quickly in a small heap. */
final class JsonText {
  private JsonText() {}

  /** Returns a tree of maps, collections, strings, numbers and booleans as one line of ASCII. */
  static String of(Object tree) {
    if (tree instanceof Map) {
      return ((Map<?, ?>) tree)
          .entrySet().stream()
              .map(field -> quote(field.getKey().toString()) + ":" + of(field.getValue()))
              .sorted()
              .collect(Collectors.joining(",", "{", "}"));
    }
    if (tree instanceof Collection) {
      return ((Collection<?>) tree)
          .stream().map(JsonText::of).collect(Collectors.joining(",", "[", "]"));
    }
    return tree instanceof String ? quote((String) tree) : String.valueOf(tree);
  }

  private static String quote(String text) {
    StringBuilder json = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c > '~' || c == '"' || c == '\\') {
        json.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
      } else {
        json.append(c);
      }
    }
    return json.append('"').toString();
  }
}
