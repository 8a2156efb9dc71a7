package io.github.kafkak3s.core.kafka;

import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.OptionStatus.Status;
import java.util.List;
import java.util.Optional;

/**
 * Classifies a config property that a Kafka release does not define for the given scope.
 *
 * @param catalogue the release's config properties
 * @param kind the scope in which the property is set
 */
record UndefinedOptionClassifier(OptionCatalogue catalogue, OptionScope kind, String name) {

  /** Returns the property's status: removed, added in a later release, misplaced or unknown. */
  OptionStatus classify() {
    OptionHistory history = catalogue.history();
    List<KafkaRelease> homes = history.releasesDefining(kind, name);
    if (!homes.isEmpty()) {
      return statusIfInOtherRelease(homes);
    }
    Optional<OptionStatus> elsewhere = statusIfInOtherScope(history);
    if (elsewhere.isPresent()) {
      return elsewhere.get();
    }
    if (kind == OptionScope.BROKER && RetiredOptions.wasRemovedBeforeOldestRelease(name)) {
      return removedStatus(Threshold.OLDEST_REMOVALS.since());
    }
    return OptionStatus.of(
        Status.UNKNOWN,
        "Kafka " + catalogue.release().version() + " has no setting " + name,
        PropertyUnit.suggest(name, catalogue.names(kind)));
  }

  private OptionStatus statusIfInOtherRelease(List<KafkaRelease> definingReleases) {
    KafkaRelease release = catalogue.release();
    for (KafkaRelease home : definingReleases) {
      if (home.compareTo(release) > 0) {
        return OptionStatus.of(
            Status.LATER,
            "Kafka %s does not have the setting %s. Kafka %s has it"
                .formatted(release.version(), name, home.version()),
            "");
      }
    }
    List<KafkaRelease> all = KafkaReleases.all();
    return removedStatus(all.get(all.indexOf(definingReleases.get(definingReleases.size() - 1)) + 1)
        .version());
  }

  private OptionStatus removedStatus(String version) {
    return RetiredOptions.status(
        Status.REMOVED, Optional.empty(), name, name + " was removed in Kafka " + version);
  }

  private Optional<OptionStatus> statusIfInOtherScope(OptionHistory history) {
    for (OptionScope other : OptionScope.values()) {
      Optional<KafkaOption> option = catalogue.findProperty(other, name);
      if (option.isPresent()) {
        return Optional.of(
            misplacedStatus(other.displayName(), equivalentPropertyName(option.get())));
      }
    }
    Optional<String> clients = history.clientTypesDefining(name);
    if (clients.isPresent()) {
      String owners = "clients (" + clients.get().replace(",", ", ") + ")";
      return Optional.of(misplacedStatus(owners, ""));
    }
    if (name.startsWith("log4j.") || name.startsWith("log4j2.")) {
      return Optional.of(misplacedStatus("the logging configuration", ""));
    }
    if (name.startsWith("confluent.")) {
      return Optional.of(OptionStatus.of(
          Status.MISPLACED,
          name + " is a setting of Confluent Server, not of Apache Kafka",
          "remove this setting"));
    }
    String withoutMechanism = name.substring(name.indexOf('.') + 1);
    boolean isMechanisms = kind == OptionScope.BROKER
        && withoutMechanism.startsWith("sasl.")
        && catalogue.findBrokerProperty(withoutMechanism).isPresent();
    return isMechanisms
        ? Optional.of(misplacedStatus("one listener", ListenerOption.PREFIX + "<listener>." + name))
        : Optional.empty();
  }

  private OptionStatus misplacedStatus(String owners, String counterpart) {
    return OptionStatus.of(
        Status.MISPLACED,
        name + " is a setting of " + owners + ", not of " + kind.displayName(),
        counterpart.isEmpty() ? "" : "use " + counterpart);
  }

  /** Returns the equivalent property in this scope, or an empty string. */
  private String equivalentPropertyName(KafkaOption option) {
    return switch (kind) {
      case BROKER -> option.brokerPropertyName().orElse("");
      case TOPIC ->
        catalogue.options(OptionScope.TOPIC).stream()
            .filter(candidate -> candidate.brokerPropertyName().equals(Optional.of(option.name())))
            .map(KafkaOption::name)
            .findFirst()
            .orElse("");
      case GROUP -> "";
    };
  }
}
