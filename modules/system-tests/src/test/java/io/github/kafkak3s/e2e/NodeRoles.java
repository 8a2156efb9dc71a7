package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.faults.history.WorkloadTopic;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the lab node that has a role in Kafka, or moves the role. */
record NodeRoles(FaultSite site, String prefix) {
  private static final Pattern QUORUM_LEADER = Pattern.compile("\"leaderId\":([0-9]+)");

  /** Longer than the quorum's fetch timeout, and shorter than a broker's session. */
  private static final Duration ELECTION_PAUSE = Duration.ofSeconds(4);

  /** An election fills the JVMs' DNS caches, which would hide an outage of DNS for this long. */
  private static final Duration DNS_CACHE_TIME = Duration.ofSeconds(31);

  /** A lab node, and the id of its broker if one was running when the node was found. */
  record FoundNode(int number, Optional<Integer> brokerId) {}

  /** Returns the node for a role of the step {@code let}. */
  FoundNode find(String role) {
    return switch (role) {
      case "1", "2", "3" -> withBrokerId(Integer.parseInt(role));
      case "controller" -> withBrokerId(activeController().node());
      case "follower" -> withBrokerId(activeController().node() % Lab.KAFKA_NODES.size() + 1);
      case "last-leader" -> findLastLeader();
      default -> withBrokerId(leaderOf(role.substring("leader ".length())));
    };
  }

  private FoundNode withBrokerId(int node) {
    Optional<Integer> brokerId = site.kafkaOn(List.of(node)).stream()
        .filter(kafka -> kafka.hasRole("broker"))
        .map(KafkaProcess::id)
        .findFirst();
    return new FoundNode(node, brokerId);
  }

  private KafkaProcess activeController() {
    return Wait.forResult(
        "the quorum has a leader",
        () -> kafkaNamedIn(
            site.brokerOn(Lab.SERVER_NODE)
                .exec("cat " + TestCluster.METADATA_LOG_DIRECTORY + "/quorum-state"),
            QUORUM_LEADER));
  }

  private int leaderOf(String partition) {
    String[] topicAndIndex = partition.split("-", 2);
    Pattern leader = Pattern.compile("Partition: " + topicAndIndex[1] + "\\s+Leader: ([0-9]+)");
    String describe = "kafka-topics --describe --topic " + prefix + topicAndIndex[0];
    return Wait.forResult(
        partition + " has a leader",
        () -> kafkaNamedIn(firstBroker().runTool(describe), leader).node());
  }

  /** A single broker can run on any node. */
  private KafkaProcess firstBroker() {
    return site.kafkaOn(Lab.KAFKA_NODES).stream()
        .filter(kafka -> kafka.hasRole("broker"))
        .findFirst()
        .orElseThrow(() -> new AssertionError("No broker is running"));
  }

  private KafkaProcess kafkaNamedIn(String text, Pattern nodeId) {
    Matcher id = nodeId.matcher(text);
    assertTrue(id.find(), text);
    return site.kafkaWithId(Integer.parseInt(id.group(1)));
  }

  /**
   * Returns the node that Kafka waits for after a power cut of all nodes. To find it, this method
   * boots the nodes once without clients, and then returns their volumes to the moment of the cut.
   */
  private FoundNode findLastLeader() {
    Lab lab = site.lab();
    lab.node(Lab.CLIENT_NODE, "disconnect");
    Lab.KAFKA_NODES.forEach(node -> lab.node(node, "save-volumes cut"));
    lab.boot(Lab.KAFKA_NODES);
    FoundNode leader = withBrokerId(leaderOf(WorkloadTopic.PLAIN.partitions().get(0)));
    lab.cutPower();
    Lab.KAFKA_NODES.forEach(node -> lab.node(node, "restore-volumes cut"));
    lab.node(Lab.CLIENT_NODE, "connect");
    return leader;
  }

  /** Suspends each active controller on another node, until the election has the right winner. */
  void moveActiveControllerTo(int node) {
    Wait.until("the active controller is on node-" + node, () -> {
      awaitInSync(Lab.KAFKA_NODES);
      KafkaProcess leader = activeController();
      if (leader.node() != node) {
        leader.signal("STOP");
        Wait.sleep(ELECTION_PAUSE);
        leader.signal("CONT");
        return false;
      }
      Wait.sleep(DNS_CACHE_TIME);
      return activeController().node() == node;
    });
  }

  /** Waits until the brokers on some nodes report that they are in sync. */
  void awaitInSync(List<Integer> nodes) {
    long start = System.currentTimeMillis();
    Wait.until(
        "the brokers on the nodes " + nodes + " are in sync",
        () -> nodes.stream().allMatch(node -> site.brokerOn(node).isInSyncSince(start)));
  }
}
