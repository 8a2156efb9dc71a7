package io.github.kafkak3s.core.kafka;

import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Resources;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The Kafka classes that config properties can refer to. Kafka's definitions do not list them, and
 * a node exits at startup if a class cannot be loaded.
 */
public final class PluggableClasses {
  private static final String OAUTH_PACKAGE_PREFIX =
      "org.apache.kafka.common.security.oauthbearer.";

  /** One row per class, with the releases that contain the class. */
  private static final List<String[]> ROWS =
      Resources.readTsvRows(PluggableClasses.class, "classes.tsv");

  private PluggableClasses() {}

  /** Returns a message if a property refers to a Kafka class that the release does not have. */
  public static Optional<String> findProblem(String option, String value, KafkaRelease release) {
    boolean isOfClasses = option.endsWith(".class")
        || option.endsWith(".class.name")
        || option.endsWith("metric.reporters");
    // Skip the authorizer class, because rule KK8014 checks it.
    if (!isOfClasses || option.equals("authorizer.class.name")) {
      return Optional.empty();
    }
    List<String> all = ROWS.stream()
        .filter(row -> OptionRowParser.rangesInclude(row[1], release.version()))
        .map(row -> row[0])
        .toList();
    for (String name : value.split(",")) {
      String trimmed = name.trim();
      if (isMissing(trimmed, all)) {
        String hint = findBySimpleName(trimmed, all)
            .or(() -> NearestName.findAmong(trimmed, all))
            .map(near -> "; did you mean " + near + "?")
            .orElse("");
        return Optional.of(
            "Kafka %s has no class %s%s".formatted(release.version(), trimmed, hint));
      }
    }
    return Optional.empty();
  }

  /** Returns whether a comma-separated list contains a third-party class. */
  public static boolean hasThirdPartyClass(String classes) {
    return Arrays.stream(classes.split(","))
        .anyMatch(name -> !name.isBlank() && !isKafkaClass(name.trim()));
  }

  private static boolean isKafkaClass(String name) {
    return name.startsWith("org.apache.kafka.") || name.startsWith("kafka.");
  }

  private static boolean isMissing(String name, List<String> all) {
    // Skip JWT validators and retrievers, which vary between releases.
    boolean isOfTokens = name.startsWith(OAUTH_PACKAGE_PREFIX) && name.contains("Jwt");
    return isKafkaClass(name) && !isOfTokens && !all.contains(name)
        || findBySimpleName(name, all).isPresent();
  }

  /** Returns the known class with the given simple name. */
  private static Optional<String> findBySimpleName(String name, List<String> all) {
    return all.stream().filter(known -> known.endsWith("." + name)).findFirst();
  }
}
