package io.github.kafkak3s.lint.rules.clients;

import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.AvailabilityGuarantee;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.Capability;
import io.github.kafkak3s.manifests.AvailabilityGuarantee.FailureDomain;
import io.github.kafkak3s.manifests.ManifestModel;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** KK3514: reports an application that sets {@code acks} to 0 or 1 for several brokers. */
public final class WeakAcks implements LintRule {

  private static final String QUARKUS_DEFAULT = "kafka.acks";
  private static final String SPRING_DEFAULT = "spring.kafka.properties.acks";
  private static final String BINDER = "spring.cloud.stream.kafka.binder.";
  private static final Set<String> BINDER_DEFAULTS =
      Set.of(BINDER + "requiredacks", BINDER + "required.acks");

  /** Each list has settings for the same producers. A setting overrides those before it. */
  private static final List<List<String>> PRECEDENCE = List.of(
      List.of(QUARKUS_DEFAULT, "mp.messaging.connector.smallrye.kafka.acks"),
      List.of(
          BINDER + "requiredacks",
          BINDER + "required.acks",
          SPRING_DEFAULT,
          "spring.kafka.producer.acks",
          "spring.kafka.producer.properties.acks"),
      List.of(
          BINDER + "requiredacks",
          BINDER + "required.acks",
          BINDER + "configuration.acks",
          BINDER + "producerproperties.acks",
          BINDER + "producer.properties.acks"));

  /** Matches the settings of one channel, binding or kind of producer, which always apply. */
  private static final Pattern SPECIFIC_SETTING =
      Pattern.compile("(?:mp\\.messaging\\.outgoing\\..+"
          + "|spring\\.cloud\\.stream\\.kafka\\.(?:default|bindings\\..+)\\.producer\\.configuration"
          + "|(?:spring\\.kafka\\.streams\\.properties|kafka\\.streams)(?:\\.producer)?"
          + "|kafka\\.producers\\..+|connect\\.producer)\\.acks");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (BundleClients.Entry entry : BundleClients.of(reporter)) {
      if (entry.brokers() < 2) {
        continue;
      }
      ClusterClient client = entry.client();
      client.settings().forEach((key, setting) -> {
        if (Set.of("0", "1").contains(setting.value().strip()) && isInEffect(client, key)) {
          report(client, key, setting, reporter);
        }
      });
    }
  }

  private static boolean isInEffect(ClusterClient client, String key) {
    if (SPECIFIC_SETTING.matcher(key).matches()) {
      return !client.mayUseOtherCluster(key.substring(0, key.lastIndexOf('.') + 1));
    }
    List<List<String>> lists =
        PRECEDENCE.stream().filter(keys -> keys.contains(key)).toList();
    return !lists.isEmpty()
        && lists.stream()
            .flatMap(keys -> keys.subList(keys.indexOf(key) + 1, keys.size()).stream())
            .noneMatch(client.settings()::containsKey);
  }

  /** Only a Secret that a recent plugin version wrote sets {@code acks}, and lint cannot see it. */
  private static boolean mayBeOverriddenBySecret(
      ClusterClient client, String key, ApplicationSetting setting) {
    boolean isInSecret = key.equals(QUARKUS_DEFAULT) || key.equals(SPRING_DEFAULT);
    return client.user().isPresent()
        && (BINDER_DEFAULTS.contains(key) || isInSecret && setting.isInFile());
  }

  private static void report(
      ClusterClient client, String key, ApplicationSetting setting, Reporter reporter) {
    String value = setting.value().strip();
    boolean isUncertain = mayBeOverriddenBySecret(client, key, setting);
    Optional<AvailabilityGuarantee> broken = reporter.bundle().context().guarantees().stream()
        .filter(guarantee -> !isUncertain && promisesRecords(guarantee))
        .findFirst();
    String consequence = value.equals("0")
        ? "the producer waits for no acknowledgement, so it loses records without an error whenever a broker restarts or rejects a write"
        : "the leader alone acknowledges a record. If that broker fails before a follower has fetched the record, the record is lost";
    Reporter.FindingBuilder finding = reporter
        .at(
            client.workload().object(),
            setting.location(),
            "%s sets %s to %s, so its writes do not wait for the in-sync replicas"
                .formatted(client.workload().quotedName(), setting.name(), value))
        .about(key)
        .consequence(
            (isUncertain ? "unless the user's Secret overrides the setting, " : "") + consequence)
        // The binder's requiredAcks was a number in older releases, and -1 means all everywhere.
        .help("change the value to "
            + (BINDER_DEFAULTS.contains(key) ? "-1, which means all" : "all"))
        .affectsKafka();
    broken.ifPresent(guarantee -> finding
        .severity(Severity.ERROR)
        .related(guarantee.location(), "this guarantee requires acks=all"));
  }

  private static boolean promisesRecords(AvailabilityGuarantee guarantee) {
    return guarantee.capability() == Capability.DURABILITY
        && (guarantee.domain() == FailureDomain.POWER || guarantee.toleratedFailures() > 0);
  }
}
