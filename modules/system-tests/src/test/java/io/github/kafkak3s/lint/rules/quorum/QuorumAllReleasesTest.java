package io.github.kafkak3s.lint.rules.quorum;

import static io.github.kafkak3s.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import io.github.kafkak3s.loopback.LoopbackClient;
import io.github.kafkak3s.loopback.Reproduces;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;

/** Reproduces failures caused by inconsistent voters, node IDs and formatted disks. */
@Tag("all-releases")
public class QuorumAllReleasesTest {
  private static final String OTHER_CLUSTER_ID = "MkU3OEVBNTcwNTJENDM2Qg";

  private static void assertExitsWithoutServing(BareNode node) throws Exception {
    BareNode.ProcessResult ended = node.awaitExit();
    assertEquals(1, ended.exitCode(), ended::toString);
    assertFalse(node.acceptsConnections(BareNodes.CLIENT_PORT));
  }

  @Reproduces("KK2101")
  void duplicateNodeIdsPreventElection(String release) throws Exception {
    String voters = "1@kafka-0:9093,2@kafka-1:9093,3@kafka-2:9093";
    try (BareNodes nodes = BareNodes.of(release)) {
      List<BareNode> all = List.of(
          nodes.createNode(0, configWithNodeIdOne(nodes, 0, voters)).format(),
          nodes.createNode(1, configWithNodeIdOne(nodes, 1, voters)).format(),
          nodes.createNode(2, configWithNodeIdOne(nodes, 2, voters)).format());
      for (BareNode node : all) {
        node.start();
      }
      for (BareNode node : all) {
        assertExitsWithoutServing(node);
      }
      assertContains("doesn't match the local key", all.get(1).log());
    }
  }

  private static PropertiesLines configWithNodeIdOne(BareNodes nodes, int number, String voters) {
    return BareNodes.withShortRegistrationTimeout(nodes
        .combinedNodeConfig(number)
        .with("node.id", "1")
        .with("controller.quorum.voters", voters));
  }

  @Reproduces("KK2102")
  void lastEntryWinsForDuplicateVoterId(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      nodes
          .createNode(
              0,
              nodes
                  .combinedNodeConfig(0)
                  .with("controller.quorum.voters", "0@kafka-1:9093,0@kafka-2:9093,0@kafka-0:9093"))
          .format()
          .startAndAwaitClientPort();
      assertEquals(Set.of(0), nodes.startClient(0).awaitQuorum(1, 1).voters());
    }
  }

  @Reproduces("KK2103")
  void newEmptyVotersOutvoteExistingVoter(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode old =
          nodes.createNode(0, nodes.combinedNodeConfig(0, 0)).format().startAndAwaitClientPort();
      LoopbackClient before = nodes.startClient(0);
      before.createTopic("orders", 1, 1);
      before.awaitQuorum(1, 1);
      old.kill();
      BareNode second =
          nodes.createNode(1, nodes.combinedNodeConfig(1, 0, 1, 2)).format().start();
      BareNode third =
          nodes.createNode(2, nodes.combinedNodeConfig(2, 0, 1, 2)).format().start();
      second.awaitPort(BareNodes.CLIENT_PORT);
      third.awaitPort(BareNodes.CLIENT_PORT);
      assertContains(
          "UnknownTopicOrPartition", nodes.startClient(1, 2).expectFailure("reach", "orders"));
      old.configure(nodes.combinedNodeConfig(0, 0, 1, 2)).start();
      // Two outcomes are possible. Either a new controller exits because its log conflicts with the
      // old node's log, or the old node truncates its log.
      String fault = "Encountered fatal fault: Unexpected error in raft IO thread";
      second.awaitEitherLogMessage(fault, "Replayed initial RegisterBrokerRecord for broker 0");
      if (second.log().contains(fault)) {
        second.awaitExit();
      } else {
        assertContains(
            "UnknownTopicOrPartition", nodes.startClient(0, 1, 2).expectFailure("reach", "orders"));
      }
    }
  }

  @Reproduces("KK2106")
  void twoVotersDoNotSurviveTheLossOfOne(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode first =
          nodes.createNode(0, nodes.combinedNodeConfig(0, 0, 1)).format().start();
      BareNode second =
          nodes.createNode(1, nodes.combinedNodeConfig(1, 0, 1)).format().start();
      first.awaitPort(BareNodes.CLIENT_PORT);
      second.awaitPort(BareNodes.CLIENT_PORT);
      LoopbackClient client = nodes.startClient(0);
      client.createTopic("before", 1, 1);
      second.kill();
      assertContains("TimeoutException", client.expectFailure("create-as", "after", "1", "1"));
    }
  }

  @Reproduces("KK2107")
  void brokerExitsWithoutControllers(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      assertExitsWithoutServing(nodes
          .createNode(0, BareNodes.withShortRegistrationTimeout(nodes.brokerConfig(0, 1)))
          .format()
          .start());
    }
  }

  @Reproduces("KK2113")
  void dynamicQuorumWithoutInitialVoterElectsNoLeader(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      PropertiesLines dynamic = BareNodes.withShortRegistrationTimeout(
              nodes.combinedNodeConfig(0, 0))
          .without("controller.quorum.voters")
          .with("controller.quorum.bootstrap.servers", "kafka-0:" + BareNodes.CONTROLLER_PORT);
      BareNode node = nodes.createNode(0, dynamic);
      BareNode.ProcessResult format =
          node.tryFormat(BareNodes.CLUSTER_ID, "--no-initial-controllers");
      assertEquals(0, format.exitCode(), format::toString);
      assertExitsWithoutServing(node.start());
      String log = node.log();
      assertTrue(log.contains("voters=[]"), log);
    }
  }

  @Reproduces({"KK5001", "KK5008"})
  void firstOfThreeVotersIsNeverReadyAlone(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode first = nodes
          .createNode(
              0, BareNodes.withShortRegistrationTimeout(nodes.combinedNodeConfig(0, 0, 1, 2)))
          .format()
          .start();
      first.awaitPort(BareNodes.CONTROLLER_PORT);
      assertFalse(first.acceptsConnections(BareNodes.CLIENT_PORT));
      assertExitsWithoutServing(first);
    }
  }

  @Reproduces("KK7001")
  void clientPortOpensOnlyAfterQuorumForms(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode second =
          nodes.createNode(1, nodes.combinedNodeConfig(1, 0, 1, 2)).format();
      BareNode first =
          nodes.createNode(0, nodes.combinedNodeConfig(0, 0, 1, 2)).format().start();
      first.awaitPort(BareNodes.CONTROLLER_PORT);
      assertFalse(first.acceptsConnections(BareNodes.CLIENT_PORT));
      second.start();
      first.awaitPort(BareNodes.CLIENT_PORT);
    }
  }

  @Reproduces("KK2108")
  void isrCannotShrinkWithoutController(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode controller =
          nodes.createNode(2, nodes.controllerConfig(2, 2)).format().start();
      List<BareNode> brokers = List.of(
          nodes.createNode(0, nodes.brokerConfig(0, 2)).format().start(),
          nodes.createNode(1, nodes.brokerConfig(1, 2)).format().start());
      for (BareNode broker : brokers) {
        broker.awaitPort(BareNodes.CLIENT_PORT);
      }
      LoopbackClient client = nodes.startClient(0, 1);
      client.createTopic("orders", 1, 2, "min.insync.replicas=1");
      assertEquals(5, client.produce("orders", 5));
      int leader = client.partitions("orders").get(0).leader();
      controller.kill();
      assertContains("TimeoutException", client.expectFailure("create-as", "others", "1", "1"));
      // Disable idempotence, because an idempotent producer would block while it waits for a
      // producer ID from the controller.
      client.setClientConfigs("enable.idempotence=false");
      assertEquals(5, client.produce("orders", 5));
      brokers.get(1 - leader).kill();
      assertContains("TimeoutException", client.expectFailure("produce", "orders", "1"));
    }
  }

  @Reproduces("KK2103")
  void votersListMakesQuorumStatic(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      nodes
          .createNode(
              0,
              nodes
                  .combinedNodeConfig(0, 0)
                  .with("controller.quorum.bootstrap.servers", "kafka-0:9093"))
          .format()
          .startAndAwaitClientPort();
      assertContains(
          "UnsupportedVersionException",
          nodes.startClient(0).expectFailure("add-voter", "1", "kafka-1"));
    }
  }

  @Reproduces("KK2110")
  void differentVoterListsElectTwoLeaders(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode alone =
          nodes.createNode(0, nodes.combinedNodeConfig(0, 0)).format().startAndAwaitClientPort();
      nodes.createNode(1, nodes.combinedNodeConfig(1, 0, 1, 2)).format().startAndAwaitClientPort();
      nodes.createNode(2, nodes.combinedNodeConfig(2, 0, 1, 2)).format().startAndAwaitClientPort();
      LoopbackClient.Quorum quorum = nodes.startClient(0, 1, 2).awaitQuorum(1, 3);
      assertEquals(new LoopbackClient.Quorum(0, Set.of(0), Set.of(1, 2)), quorum);
      alone.kill();
      LoopbackClient others = nodes.startClient(1, 2);
      others.setClientConfigs("default.api.timeout.ms=60000");
      others.createTopic("orders", 1, 1);
      alone.start().awaitLog("Completed transition to Leader");
      others.createTopic("more", 1, 1);
    }
  }

  @Reproduces("KK2113")
  void standaloneFormatCreatesSeparateClusters(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      for (int id = 0; id < 2; id++) {
        nodes
            .createNode(
                id,
                nodes
                    .combinedNodeConfig(id, 0, 1)
                    .without("controller.quorum.voters")
                    .with("controller.quorum.bootstrap.servers", "kafka-0:9093,kafka-1:9093"))
            .format("--standalone")
            .startAndAwaitClientPort();
      }
      for (int id = 0; id < 2; id++) {
        LoopbackClient.Quorum own = new LoopbackClient.Quorum(id, Set.of(id), Set.of());
        assertEquals(own, nodes.startClient(id).awaitQuorum(1, 1));
      }
    }
  }

  @Reproduces({"KK2110", "KK2112"})
  void nodeWithDifferentClusterIdIsRejected(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      BareNode stranger = nodes.createNode(0, nodes.controllerConfig(0, 0, 1));
      assertEquals(0, stranger.tryFormat(OTHER_CLUSTER_ID).exitCode());
      BareNode other = nodes
          .createNode(1, BareNodes.withShortRegistrationTimeout(nodes.combinedNodeConfig(1, 0, 1)))
          .format()
          .start();
      stranger.start().awaitPort(BareNodes.CONTROLLER_PORT);
      assertExitsWithoutServing(other);
      assertContains("INCONSISTENT_CLUSTER_ID", stranger.log() + other.log());
      assertTrue(stranger.isRunning() && stranger.acceptsConnections(BareNodes.CONTROLLER_PORT));
    }
  }

  @Reproduces({"KK2101", "KK2115"})
  void brokerWithDuplicateIdIsRejected(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      nodes.createNode(2, nodes.controllerConfig(2, 2)).format().start();
      nodes.createNode(0, nodes.brokerConfig(0, 2)).format().startAndAwaitClientPort();
      BareNode twin = nodes
          .createNode(1, nodes.brokerConfig(1, 2).with("node.id", "0"))
          .format()
          .start();
      twin.awaitLog("DUPLICATE_BROKER_REGISTRATION");
      assertFalse(twin.acceptsConnections(BareNodes.CLIENT_PORT));
    }
  }

  @Reproduces({"KK2116", "KK2117", "KK2118"})
  void majorityOfEmptyDisksErasesSurvivingMetadata(String release) throws Exception {
    try (BareNodes nodes = BareNodes.of(release)) {
      List<BareNode> all = List.of(
          nodes.createNode(0, nodes.combinedNodeConfig(0, 0, 1, 2)).format().start(),
          nodes.createNode(1, nodes.combinedNodeConfig(1, 0, 1, 2)).format().start(),
          nodes.createNode(2, nodes.combinedNodeConfig(2, 0, 1, 2)).format().start());
      for (BareNode node : all) {
        node.awaitPort(BareNodes.CLIENT_PORT);
      }
      LoopbackClient before = nodes.startClient(0, 1, 2);
      before.createTopic("orders", 1, 3, "min.insync.replicas=2");
      assertEquals(5, before.produce("orders", 5));
      all.forEach(BareNode::kill);
      for (BareNode emptied : all.subList(1, 3)) {
        emptied.wipeDisk().format().start();
      }
      all.get(1).awaitPort(BareNodes.CLIENT_PORT);
      // Restart the emptied nodes to force elections. Each election raises their leader epoch,
      // until it exceeds the surviving node's epoch.
      for (int restart = 0; restart < 2; restart++) {
        for (BareNode emptied : all.subList(1, 3)) {
          emptied.kill();
        }
        for (BareNode emptied : all.subList(1, 3)) {
          emptied.start();
        }
        all.get(1).awaitPort(BareNodes.CLIENT_PORT);
      }
      all.get(0).start().awaitLog("Truncated to offset");
      assertContains(
          "UnknownTopicOrPartition", nodes.startClient(1, 2).expectFailure("reach", "orders"));
    }
  }
}
