package io.github.kafkak3s.core.kubernetes;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A combination of fields that the API server rejects, defined by a {@code reject} row in
 * {@code values.txt}. The header of that file describes the format.
 *
 * @param reportedPath the path of the value to report
 * @param reportsKey whether to report the key instead of the value
 */
public record FieldConflict(
    List<Condition> conditions, String reportedPath, boolean reportsKey, String message) {
  private static final Pattern CONDITION = Pattern.compile("(!|no:|again:|)([^!=~]+)(!=|=|~|)(.*)");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^|}]+)\\|?([^}]*)}");

  /** A condition on the value at a path. */
  record Condition(String operator, String path, String operand) {
    /**
     * Evaluates the condition. A {@code !=} condition never holds for a value that contains a Flux
     * or envsubst variable, because the variable could expand to anything.
     */
    boolean holds(YamlNode value, Set<String> seenValues) {
      String text = value == null ? "" : value.textAt();
      return switch (operator) {
        case "" -> !FieldValidationRules.isMissingOrEmpty(value);
        case "!" -> FieldValidationRules.isMissingOrEmpty(value);
        case "no:" -> value == null;
        case "again:" -> !text.isEmpty() && !seenValues.add(text);
        case "~" -> !text.isEmpty() && text.matches(operand);
        case "=" -> List.of(operand.split("\\|")).contains(text);
        default -> !text.contains("${") && !List.of(operand.split("\\|")).contains(text);
      };
    }
  }

  static FieldConflict parse(String row) {
    String[] parts = row.split(" : ", 2);
    List<String> words = List.of(parts[0].split(" "));
    int location = words.size() - 1;
    return new FieldConflict(
        words.subList(1, location - 1).stream()
            .map(FieldConflict::parseCondition)
            .toList(),
        words.get(location),
        words.get(location - 1).equals("key"),
        parts[1]);
  }

  private static Condition parseCondition(String word) {
    Matcher parts = CONDITION.matcher(word);
    if (!parts.matches()) {
      throw new IllegalArgumentException(word);
    }
    return new Condition(parts.group(1) + parts.group(3), parts.group(2), parts.group(4));
  }

  /**
   * Reports this conflict if it occurs in the map.
   *
   * @param mapLocation the location to report for the map itself
   */
  public void reportIfPresent(
      YamlMap map, SourceLocation mapLocation, BiConsumer<SourceLocation, String> reporter) {
    int each = reportedPath.indexOf("/*");
    int items =
        each < 0 ? 1 : map.itemsAt(reportedPath.substring(0, each).split("/")).size();
    Set<String> earlier = new HashSet<>();
    for (int item = 0; item < items; item++) {
      String index = Integer.toString(item);
      if (conditions.stream()
          .allMatch(one -> one.holds(map.at(expandPath(one.path, index)), earlier))) {
        String text = PLACEHOLDER.matcher(message).replaceAll(field -> {
          String value = map.textAt(expandPath(field.group(1), index));
          return Matcher.quoteReplacement(value.isEmpty() ? field.group(2) : value);
        });
        String[] path = expandPath(reportedPath, index);
        reporter.accept(
            reportsKey ? keyLocation(map, mapLocation, path) : map.locationOf(path), text);
      }
    }
  }

  private static String[] expandPath(String path, String index) {
    return path.equals(".") ? new String[0] : path.replace("*", index).split("/");
  }

  /** Returns the location of the last key along the path that exists in the map. */
  private static SourceLocation keyLocation(
      YamlMap map, SourceLocation mapLocation, String[] path) {
    return path.length > 0 && map.at(path[0]) != null ? map.keyLocationOf(path) : mapLocation;
  }
}
