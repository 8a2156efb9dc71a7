package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.StringJoiner;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Edits the topics of a kafka.yaml as status advises. Their config must be a map on one line. */
final class AdvisedEdits {
  private static final Pattern EDIT = Pattern.compile(
      "[Ss]et (?:spec\\.)?topics\\.\"?([\\w.-]+?)\"?\\.config\\.\"([a-z.]+)\" to (\\w+)");

  private static final Pattern OPTION = Pattern.compile("kafka-k3s:generate \"?(-D[^\\s,\"]+)");

  private AdvisedEdits() {}

  static String[] optionsOfGenerate(String advice) {
    return OPTION.matcher(advice).results().map(option -> option.group(1)).toArray(String[]::new);
  }

  static String apply(String advice, String file) {
    List<MatchResult> edits = EDIT.matcher(advice).results().toList();
    assertFalse(edits.isEmpty(), () -> "There is no edit of kafka.yaml in:\n" + advice);
    String edited = file;
    for (MatchResult edit : edits) {
      edited = set(edited, edit.group(1), edit.group(2), edit.group(3));
    }
    return edited;
  }

  private static String set(String file, String topic, String key, String value) {
    Matcher config = Pattern.compile(
            "(?s)\n    " + Pattern.quote(topic) + ":.*?config: \\{([^}]*)}")
        .matcher(file);
    assertTrue(config.find(), () -> topic + " has no config in:\n" + file);
    StringJoiner settings = new StringJoiner(", ").add(key + ": " + value);
    Stream.of(config.group(1).split(", "))
        .filter(setting -> !setting.startsWith(key + ":"))
        .forEach(settings::add);
    return file.substring(0, config.start(1)) + settings + file.substring(config.end(1));
  }
}
