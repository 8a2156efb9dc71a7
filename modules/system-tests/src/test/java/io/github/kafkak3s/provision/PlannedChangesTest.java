package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.brokers.local.LocalBundles;
import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.LocalSettings;
import io.github.kafkak3s.brokers.local.LocalSettings.Addressing;
import io.github.kafkak3s.brokers.local.TestKafkaJars;
import io.github.kafkak3s.brokers.local.UserClient;
import io.github.kafkak3s.compiler.SampleBundles;
import io.github.kafkak3s.compiler.plan.Change;
import io.github.kafkak3s.compiler.plan.Change.Action;
import io.github.kafkak3s.compiler.plan.Change.Subject;
import io.github.kafkak3s.compiler.plan.Detail;
import io.github.kafkak3s.compiler.plan.Plan;
import io.github.kafkak3s.compiler.plan.PlannedProject;
import io.github.kafkak3s.compiler.plan.RandomKafkaYaml;
import io.github.kafkak3s.compiler.previous.BundleFiles;
import io.github.kafkak3s.core.kafka.TopicRetention;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import io.github.kafkak3s.program.memory.CredentialMark;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.apache.kafka.common.resource.PatternType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Applies seeded random commits to a real broker. After each commit, the broker's topics and users
 * must equal their previous state with exactly the planned changes.
 */
@Requires(Requirement.LINUX)
@Tag("slow")
class PlannedChangesTest {
  private static final long SEED = Long.getLong("kafka-k3s.seed", 1);
  private static final int COMMITS = Integer.getInteger("kafka-k3s.commits", 6);
  private static final int EDITS_PER_COMMIT = 8;

  /** The properties for which the plan shows the effective value, even if it is inherited. */
  private static final Set<String> EFFECTIVE = TopicRetention.PROPERTIES;

  private final Locale originalLocale = Locale.getDefault();
  private final Path directory = CaseFiles.forkDirectory("planned-changes");

  @AfterEach
  void restoreLocale() {
    Locale.setDefault(originalLocale);
  }

  @Test
  void provisionerMakesExactlyThePlannedChanges() throws Exception {
    // Kafka's SCRAM client formats numbers in the default locale, and brokers reject non-ASCII
    // digits.
    Locale.setDefault(Locale.ROOT);
    RandomKafkaYaml file = new RandomKafkaYaml(SEED, 1);
    PlannedProject project = new PlannedProject(file.text());
    try (LocalCluster cluster = prepareCluster(project)) {
      LocalBundles.startAndAwaitReady(cluster);
      Path client = cluster.writeClientProperties(cluster.preferredClientListener());
      try (Admin admin = Admin.create(UserClient.of(client).options())) {
        Map<String, Set<String>> expected = observe(admin);
        Set<String> kinds = new TreeSet<>();
        for (int commit = 0; commit < COMMITS; commit++) {
          for (int edit = 0; edit < EDITS_PER_COMMIT; edit++) {
            file.editTopicOrUser();
          }
          if (commit == COMMITS - 1) {
            file.deleteTopicsAndUsers();
          }
          Plan plan = project.commit(file.text());
          for (Change change : plan.changes()) {
            if (change.subject() == Subject.TOPIC || change.subject() == Subject.USER) {
              apply(change, expected);
              kinds.add(change.action() + " " + change.subject());
            }
          }
          provision(project, cluster, client);
          assertEquals(expected, awaitState(admin, expected), file.text());
        }
        assertEquals(6, kinds.size(), "topics and users are added, changed and deleted: " + kinds);
      }
    }
  }

  /** Applies a planned change to the {@code property=value} pairs of each topic and user. */
  private static void apply(Change change, Map<String, Set<String>> state) {
    if (change.action() == Action.DELETE) {
      state.remove(change.title());
      return;
    }
    assertEquals(
        change.action() == Action.CHANGE, state.containsKey(change.title()), change::toString);
    Set<String> values = valuesOf(change.title(), state);
    for (Detail detail : change.details()) {
      if (detail.property().equals("retention")) {
        detail.after().ifPresent(pairs -> values.addAll(List.of(pairs.split(" "))));
        continue;
      }
      String prefix = detail.property() + "=";
      detail.before().ifPresent(old -> assertTrue(values.remove(prefix + old), change::toString));
      detail.after().ifPresent(now -> assertTrue(values.add(prefix + now), change::toString));
    }
  }

  private LocalCluster prepareCluster(PlannedProject project) throws Exception {
    ManifestModel model = LocalBundles.loadModel(project.bundleDirectory());
    return LocalCluster.prepare(
        model,
        model.clusters().get(0),
        TestKafkaJars.of(SampleBundles.RELEASE),
        new LocalSettings(directory.resolve("run"), Addressing.OWN_PORTS, Optional.empty(), true));
  }

  private void provision(PlannedProject project, LocalCluster cluster, Path client)
      throws Exception {
    Path passwords = Files.createDirectories(directory.resolve("passwords"));
    for (String user : RandomKafkaYaml.USERS) {
      Files.writeString(passwords.resolve(user), "password-of-" + user);
    }
    Path state = Files.write(
        directory.resolve("state"),
        BundleFiles.of(project.bundle()).desiredState().lines().stream()
            .map(StateLine::text)
            .toList());
    String servers = cluster.bootstrapServers().get(cluster.preferredClientListener());
    ProvisionerRun run = ProvisionerRun.inTestJvm(
        List.of(state.toString(), client.toString(), passwords.toString(), servers),
        directory.resolve("output"));
    try {
      run.awaitExit(0);
    } finally {
      run.stop();
    }
  }

  /** Polls the broker, because it applies metadata changes asynchronously. */
  private static Map<String, Set<String>> awaitState(Admin admin, Map<String, Set<String>> expected)
      throws Exception {
    Instant deadline = Instant.now().plus(Duration.ofSeconds(20));
    Map<String, Set<String>> state = observe(admin);
    while (!state.equals(expected) && Instant.now().isBefore(deadline)) {
      Thread.sleep(100);
      state = observe(admin);
    }
    return state;
  }

  private static Map<String, Set<String>> observe(Admin admin) throws Exception {
    Map<String, Set<String>> state = new TreeMap<>();
    for (String topic : admin.listTopics().names().get()) {
      state.put("topic " + topic, observeTopic(admin, topic));
    }
    admin.describeUserScramCredentials().all().get().forEach((user, description) -> {
      if (description.credentialInfos().stream()
          .anyMatch(credential -> credential.iterations() != CredentialMark.REVOKED)) {
        state.put("user " + user, new TreeSet<>());
      }
    });
    for (AclBinding acl : admin.describeAcls(AclBindingFilter.ANY).values().get()) {
      valuesOf(acl.entry().principal().replace("User:", "user "), state).add("acl=" + format(acl));
    }
    admin
        .describeClientQuotas(
            ClientQuotaFilter.contains(List.of(ClientQuotaFilterComponent.ofEntityType("user"))))
        .entities()
        .get()
        .forEach((entity, quotas) ->
            quotas.forEach((name, value) -> valuesOf("user " + entity.entries().get("user"), state)
                .add(name + "=" + value.longValue())));
    return state;
  }

  private static Set<String> observeTopic(Admin admin, String topic) throws Exception {
    var partitions =
        admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions();
    Set<String> values = new TreeSet<>();
    values.add("partitions=" + partitions.size());
    values.add("replicationFactor=" + partitions.get(0).replicas().size());
    ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    for (ConfigEntry entry :
        admin.describeConfigs(List.of(resource)).all().get().get(resource).entries()) {
      if (EFFECTIVE.contains(entry.name())
          || entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG) {
        values.add(entry.name() + "=" + entry.value());
      }
    }
    return values;
  }

  private static String format(AclBinding acl) {
    String rule = "%s %s %s "
        .formatted(
            acl.entry().permissionType(), acl.entry().operation(), acl.pattern().resourceType());
    String wildcard = acl.pattern().patternType() == PatternType.PREFIXED ? "*" : "";
    String host = acl.entry().host().equals("*") ? "" : " " + acl.entry().host();
    return rule.toLowerCase(Locale.ROOT).replace('_', '-') + acl.pattern().name() + wildcard + host;
  }

  private static Set<String> valuesOf(String subject, Map<String, Set<String>> state) {
    return state.computeIfAbsent(subject, any -> new TreeSet<>());
  }
}
