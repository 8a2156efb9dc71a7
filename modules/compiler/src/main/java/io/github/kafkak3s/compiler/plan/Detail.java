package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.plan.Change.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One effect of a {@link Change}.
 *
 * @param property the name of the affected property, such as {@code retention.ms}
 * @param before the old value; empty if there is none or if it may be confidential
 * @param after the new value; empty if there is none or if it may be confidential
 * @param description the effect in words, such as {@code retention 7 days -> 1 day}
 */
public record Detail(
    String property, Optional<String> before, Optional<String> after, String description) {
  /** Matches the parts of a URL that can hold credentials: the user info and the query. */
  private static final Pattern URL_CREDENTIALS =
      Pattern.compile("(?<=://)\\S*(?=@)|(?<=\\?)\\S*=\\S*");

  /** Returns an effect that has no values. */
  static Detail of(String property, String description) {
    return new Detail(property, Optional.empty(), Optional.empty(), description);
  }

  static Detail added(String property, String value, String description) {
    return new Detail(property, Optional.empty(), Optional.of(value), description);
  }

  static Detail removed(String property, String value, String description) {
    return new Detail(property, Optional.of(value), Optional.empty(), description);
  }

  /** Returns a change from one value to another. Credentials in URLs are masked. */
  static Detail changed(String property, Optional<String> before, Optional<String> after) {
    Optional<String> oldValue = before.map(Detail::maskCredentials);
    Optional<String> newValue = after.map(Detail::maskCredentials);
    String description =
        property + " " + oldValue.orElse("not set") + " -> " + newValue.orElse("not set");
    return new Detail(property, oldValue, newValue, description);
  }

  /** Returns one detail for each key whose value differs, sorted by key. */
  static List<Detail> between(Map<String, String> before, Map<String, String> after) {
    List<Detail> details = new ArrayList<>();
    for (String key : Keys.union(before, after)) {
      if (!Objects.equals(before.get(key), after.get(key))) {
        details.add(changed(
            key, Optional.ofNullable(before.get(key)), Optional.ofNullable(after.get(key))));
      }
    }
    return details;
  }

  Detail describedAs(String newDescription) {
    return new Detail(property, before, after, newDescription);
  }

  /** Returns a copy that mentions only the new value, for a subject that did not exist before. */
  Detail asInitialValue() {
    return describedAs(property + " " + after.orElseThrow());
  }

  /** Returns a copy without the values, for a property that may be confidential. */
  Detail withoutValues() {
    return of(
        property,
        switch (Action.of(before.isPresent(), after.isPresent())) {
          case ADD -> "sets " + property;
          case CHANGE -> "changes " + property;
          case DELETE -> "removes " + property;
        });
  }

  private static String maskCredentials(String value) {
    return URL_CREDENTIALS.matcher(value).replaceAll("***");
  }
}
