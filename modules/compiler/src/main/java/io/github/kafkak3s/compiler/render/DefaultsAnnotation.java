package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.cluster.Defaults;
import io.github.kafkak3s.compiler.cluster.Defaults.Level;
import io.github.kafkak3s.core.diagnostics.Digits;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The annotations that record the defaults version of a bundle. They are on the StatefulSets, not
 * on the pod templates, so changing them does not restart any pod. Defaults version 1 has no
 * annotations.
 */
public final class DefaultsAnnotation {
  private static final String DEFAULTS_VERSION_KEY = "kafka-k3s/defaults";
  private static final String FORMED_WITH_VERSION_KEY = "kafka-k3s/formed-with-defaults";

  /**
   * Matches a generated annotation line. A regular expression is used because a YAML parser would
   * fail on a file with merge conflict markers.
   */
  private static final Pattern ANNOTATION_LINE = Pattern.compile(
      "(?m)^ {4}(" + DEFAULTS_VERSION_KEY + "|" + FORMED_WITH_VERSION_KEY + "): \"([0-9]{1,6})\"$");

  private DefaultsAnnotation() {}

  /** Adds the annotations to an already patched object, if it is a StatefulSet. */
  static void annotateIfStatefulSet(Defaults defaults, Map<String, Object> object) {
    if (defaults.level() != Level.INITIAL && "StatefulSet".equals(object.get("kind"))) {
      Annotations.addIfAbsent(
          object, DEFAULTS_VERSION_KEY, Integer.toString(defaults.level().number()));
      if (defaults.initialLevel() != defaults.level()) {
        Annotations.addIfAbsent(
            object,
            FORMED_WITH_VERSION_KEY,
            Integer.toString(defaults.initialLevel().number()));
      }
    }
  }

  /** Returns the defaults version that the annotations of a generated StatefulSet record. */
  public static Level levelOf(Map<String, String> annotations) {
    return Level.ofNumber(
        Digits.parseOrMinusOne(annotations.getOrDefault(DEFAULTS_VERSION_KEY, ""), 6));
  }

  /** Reads the defaults from the text of a generated StatefulSet. */
  public static Defaults parseDefaults(String statefulSet) {
    Level level = Level.INITIAL;
    Level formed = null;
    Matcher line = ANNOTATION_LINE.matcher(statefulSet);
    while (line.find()) {
      Level found = Level.ofNumber(Integer.parseInt(line.group(2)));
      if (line.group(1).equals(DEFAULTS_VERSION_KEY)) {
        level = found;
      } else {
        formed = found;
      }
    }
    return new Defaults(level, formed == null ? level : formed);
  }
}
