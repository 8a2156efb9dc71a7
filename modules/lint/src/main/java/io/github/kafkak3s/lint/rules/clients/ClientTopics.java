package io.github.kafkak3s.lint.rules.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The topics that a client creates with the replication factor of one setting.
 *
 * @param description the topics as messages name them
 * @param names the names of the topics; empty if the manifests do not show them
 * @param mayBeDeclared whether topics with unknown names may be declared elsewhere
 * @param isCappedAtBrokers whether the client lowers the factor to the number of live brokers
 */
record ClientTopics(
    ApplicationSetting factor,
    String description,
    List<String> names,
    boolean mayBeDeclared,
    boolean isCappedAtBrokers) {

  private static final String FACTOR = "\\.replication\\.?factor";

  /** The images of Connect and Schema Registry read variables with a prefix, which files lack. */
  private static final Pattern CONNECT =
      Pattern.compile("(connect\\.)?(config|offset|status)\\.storage" + FACTOR);

  private static final Pattern SCHEMA_REGISTRY =
      Pattern.compile("(schema\\.registry\\.)?kafkastore\\.topic" + FACTOR);

  private static final String SPRING_STREAMS_PROPERTY =
      "spring.kafka.streams.properties.replication.factor";
  private static final Pattern STREAMS =
      Pattern.compile("(?:spring\\.kafka\\.streams(?:\\.properties)?|kafka\\.streams(?:\\.default)?"
          + "|spring\\.cloud\\.stream\\.kafka\\.streams\\.binder(?:\\.configuration)?)"
          + FACTOR);

  private static final Pattern BINDER =
      Pattern.compile("spring\\.cloud\\.stream\\.kafka\\.binder" + FACTOR);
  private static final Pattern BINDING = Pattern.compile(
      "spring\\.cloud\\.stream\\.kafka\\.bindings\\.(.+)\\.(?:producer|consumer)\\.topic" + FACTOR);
  private static final Pattern DESTINATION =
      Pattern.compile("spring\\.cloud\\.stream\\.bindings\\.(.+)\\.destination");
  private static final Pattern BINDER_CREATES_TOPICS =
      Pattern.compile("spring\\.cloud\\.stream\\.kafka\\.binder\\.auto\\.?create\\.?topics");

  static List<ClientTopics> findAll(ClusterClient client) {
    List<ClientTopics> found = new ArrayList<>();
    client
        .settings()
        .forEach((key, setting) -> findConnect(client, key, setting)
            .or(() -> findSchemaRegistry(client, key, setting))
            .or(() -> findStreams(client, key, setting))
            .or(() -> findBinder(client, key, setting))
            .ifPresent(found::add));
    return found;
  }

  private static Optional<ClientTopics> findConnect(
      ClusterClient client, String key, ApplicationSetting setting) {
    Matcher match = CONNECT.matcher(key);
    if (!match.matches() || match.group(1) == null && !setting.isInFile()) {
      return Optional.empty();
    }
    List<String> names = client
        .find(key.replaceFirst(FACTOR, ".topic"))
        .map(ApplicationSetting::literalItems)
        .orElse(List.of());
    String description = "the %s topic of Kafka Connect".formatted(match.group(2));
    return Optional.of(new ClientTopics(setting, description, names, true, false));
  }

  private static Optional<ClientTopics> findSchemaRegistry(
      ClusterClient client, String key, ApplicationSetting setting) {
    Matcher match = SCHEMA_REGISTRY.matcher(key);
    if (!match.matches() || match.group(1) == null && !setting.isInFile()) {
      return Optional.empty();
    }
    List<String> names = client
        .find(key.replaceFirst(FACTOR, ""))
        .map(ApplicationSetting::literalItems)
        .orElse(List.of("_schemas"));
    return Optional.of(
        new ClientTopics(setting, "the topic of Schema Registry", names, true, true));
  }

  private static Optional<ClientTopics> findStreams(
      ClusterClient client, String key, ApplicationSetting setting) {
    if (!STREAMS.matcher(key).matches()
        || !key.equals(SPRING_STREAMS_PROPERTY)
            && client.find(SPRING_STREAMS_PROPERTY).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        new ClientTopics(setting, "the internal topics of Kafka Streams", List.of(), false, false));
  }

  private static Optional<ClientTopics> findBinder(
      ClusterClient client, String key, ApplicationSetting setting) {
    Matcher binding = BINDING.matcher(key);
    boolean isForOneBinding = binding.matches();
    if (!isForOneBinding && !BINDER.matcher(key).matches() || !binderCreatesTopics(client)) {
      return Optional.empty();
    }
    List<String> names = new ArrayList<>();
    client.settings().forEach((otherKey, other) -> {
      Matcher destination = DESTINATION.matcher(otherKey);
      if (destination.matches()
          && (isForOneBinding
              ? destination.group(1).equals(binding.group(1))
              : !hasOwnFactor(client, destination.group(1)))) {
        names.addAll(other.literalItems());
      }
    });
    return Optional.of(
        new ClientTopics(setting, "the topics of Spring Cloud Stream", names, true, false));
  }

  private static boolean hasOwnFactor(ClusterClient client, String bindingName) {
    return client.settings().keySet().stream()
        .map(BINDING::matcher)
        .anyMatch(match -> match.matches() && match.group(1).equals(bindingName));
  }

  private static boolean binderCreatesTopics(ClusterClient client) {
    return client.settings().entrySet().stream()
        .filter(entry -> BINDER_CREATES_TOPICS.matcher(entry.getKey()).matches())
        .allMatch(entry -> Boolean.parseBoolean(entry.getValue().value().strip()));
  }

  /** Returns whether the setting has no effect, because all its topics are declared. */
  boolean areAllAmong(Set<String> declared) {
    return !names.isEmpty() && declared.containsAll(names);
  }

  /** Returns whether the manifests cannot show that the setting applies to any topic. */
  boolean mayBeUnused() {
    return names.isEmpty() && mayBeDeclared;
  }
}
