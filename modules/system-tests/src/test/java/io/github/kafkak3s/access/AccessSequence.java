package io.github.kafkak3s.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.SampleBundles;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;

/** Applies events to one user, and compares its access with the plans and the manual changes. */
final class AccessSequence {
  /** An event that is impossible at its turn does nothing. */
  enum Event {
    GRANT_ALL,
    GRANT_ONE,
    DECLARE_DENY,
    DECLARE_QUOTA,
    DECLARE_ABSENT,
    REMOVE_USER,
    REVERT,
    TOGGLE_PAUSE,
    NEW_PASSWORD,
    DENY_BY_HAND,
    LIFT_BY_HAND,
    THROTTLE_BY_HAND,
    RESET_PASSWORD_BY_HAND,
    /** Only during a pause, because a pass otherwise recreates what is missing. */
    NARROW_BY_HAND
  }

  /** The user's entry in kafka.yaml is empty if the user is not declared. */
  private record Commit(String entry, boolean isPaused) {}

  private static final String WIDE = "{writes: [orders.*]}";
  private static final String ABSENT = "{state: absent}";
  private static final String THROTTLED =
      "{writes: [orders.*], quotas: {producer_byte_rate: 900000}}";
  private static final List<String> TOPICS = List.of("orders.a", "orders.b");
  private static final double MANUAL_QUOTA = 500_000;

  private final AccessProject project;
  private final ProjectBroker broker;
  private final String user;
  private final ManualChanges byHand;
  private final StatedAccess stated = new StatedAccess();

  /** The client properties whose password was replaced by hand. */
  private final Set<String> leakedCredentials = new HashSet<>();

  private Commit head = new Commit(WIDE, false);
  private Commit previous = head;
  private boolean isDenied;
  private boolean isThrottled;
  private boolean isNarrowed;

  AccessSequence(AccessProject project, ProjectBroker broker, Admin admin, String user) {
    this.project = project;
    this.broker = broker;
    this.user = user;
    byHand = new ManualChanges(admin, user);
  }

  static String kafkaYaml(String users, boolean isPaused) {
    return """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka, namespace: bus}
        spec:
          version: %s
          nodePools:
            pool: {replicas: 1, storage: {size: 50Gi}}
          config: {connection.failed.authentication.delay.ms: 0}
          tls: {secret: nodes-tls}
          authentication: scram-sha-512
          provisioner: {undeclaredUsers: revoke, paused: %s}
          topics: [orders.a, orders.b]
          users: {bystander: {}, %s}
        """.formatted(SampleBundles.RELEASE, isPaused, users);
  }

  void run(List<Event> events) throws Exception {
    commit(head);
    for (Event event : events) {
      System.out.println("  " + event);
      apply(event);
    }
    commit(head);
  }

  /** No pass follows a manual change, so the next commit's pod is the first to see it. */
  private void apply(Event event) throws Exception {
    switch (event) {
      case GRANT_ALL -> declare(WIDE);
      case GRANT_ONE -> declare("{writes: [orders.a]}");
      case DECLARE_DENY ->
        declare(
            "{writes: [orders.*], acls: [{type: deny, operations: [write], resource: topic, name: orders.b}]}");
      case DECLARE_QUOTA -> declare(THROTTLED);
      case DECLARE_ABSENT -> declare(ABSENT);
      case REMOVE_USER -> declare("");
      case REVERT -> commit(previous);
      case TOGGLE_PAUSE -> commit(new Commit(head.entry, !head.isPaused));
      case NEW_PASSWORD -> {
        if (isDeclared()) {
          project.deleteSecretOf(user);
          commit(head);
        }
      }
      case DENY_BY_HAND -> {
        byHand.deny();
        isDenied = true;
      }
      case LIFT_BY_HAND -> {
        byHand.liftDeny();
        isDenied = false;
      }
      case THROTTLE_BY_HAND -> {
        byHand.setProducerQuota(MANUAL_QUOTA);
        isThrottled = true;
      }
      case RESET_PASSWORD_BY_HAND -> {
        if (isDeclared()) {
          byHand.setPassword("by hand");
          leakedCredentials.add(credentials());
        }
      }
      case NARROW_BY_HAND -> {
        if (head.isPaused) {
          byHand.narrow("orders.", "orders.a");
          isNarrowed = true;
        }
      }
    }
  }

  private boolean isDeclared() {
    return !head.entry.isEmpty() && !head.entry.equals(ABSENT);
  }

  private void declare(String entry) throws Exception {
    commit(new Commit(entry, head.isPaused));
  }

  private void commit(Commit commit) throws Exception {
    previous = head;
    head = commit;
    // The plan of a resume announces that it reverts manual changes.
    isNarrowed &= head.isPaused;
    String users = head.entry.isEmpty() ? "" : user + ": " + head.entry;
    project.commit(kafkaYaml(users, head.isPaused)).forEach(stated::read);
    String log = broker.provision(Set.of(0, 2));
    byHand.awaitBroker();
    checkAccess(log);
    if (isThrottled) {
      assertEquals(Optional.of(MANUAL_QUOTA), byHand.producerQuota(), log);
    } else if (!head.isPaused) {
      assertEquals(head.entry.equals(THROTTLED), byHand.producerQuota().isPresent(), log);
    }
  }

  private void checkAccess(String log) throws Exception {
    Set<String> planned = TOPICS.stream()
        .filter(topic -> stated.allows(user, new Attempt("write", "topic", topic)))
        .collect(Collectors.toCollection(TreeSet::new));
    if (isDenied || leakedCredentials.contains(credentials())) {
      planned.clear();
    } else if (isNarrowed) {
      planned.remove("orders.b");
    }
    Set<String> actual = writableTopics();
    assertTrue(
        planned.containsAll(actual),
        "unplanned access: " + actual + " instead of " + planned + " after\n" + log);
    if (!head.isPaused) {
      assertEquals(planned, actual, log);
    }
  }

  private String credentials() {
    return project.secretsByUser().get(user).get("client.properties");
  }

  private Set<String> writableTopics() throws Exception {
    Set<String> topics = new TreeSet<>();
    try (ProbingClient client = new ProbingClient(broker.load(credentials()))) {
      for (String topic : TOPICS) {
        try {
          client.perform(new Attempt("write", "topic", topic));
          topics.add(topic);
        } catch (ExecutionException e) {
          if (!(e.getCause() instanceof AuthenticationException
              || e.getCause() instanceof AuthorizationException)) {
            throw e;
          }
        }
      }
    }
    return topics;
  }
}
