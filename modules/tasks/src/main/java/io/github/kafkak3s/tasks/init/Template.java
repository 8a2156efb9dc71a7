package io.github.kafkak3s.tasks.init;

import io.github.kafkak3s.core.diagnostics.Resources;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fills the placeholders, such as {@code @name@}, in a kafka.yaml of this package's resources. */
final class Template {
  /** A placeholder on a line of its own stands for whole lines, or for none. */
  private static final Pattern PLACEHOLDER = Pattern.compile("(?m)^@(\\w+)@\n|@(\\w+)@");

  private Template() {}

  static String fill(String resource, Map<String, String> values) {
    return PLACEHOLDER.matcher(Resources.readText(Template.class, resource)).replaceAll(match -> {
      String name = match.group(1) == null ? match.group(2) : match.group(1);
      return Matcher.quoteReplacement(values.get(name));
    });
  }
}
