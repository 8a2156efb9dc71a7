package io.github.kafkak3s.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.kafkak3s.Polling;
import io.github.kafkak3s.PropertiesLines;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.BareNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Scales a static quorum of one voter up to two voters. The tests run in order, because neither
 * {@code kraft.version} nor the voters are reset between them.
 */
@Requires(Requirement.LINUX)
@Tag("slow")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class QuorumScaleUpTest {
  private static final String SUCCESS_MESSAGE = "Topics and users match the declared state.";
  private static final String WAITING = "waiting for controllers to join the quorum: ";

  private static PlaintextCluster cluster;
  private static Admin admin;

  private final List<ProvisionerRun> runs = new ArrayList<>();

  /** Starts the voter, and controller 1 as an observer that does not join automatically. */
  @BeforeAll
  static void startCluster() throws Exception {
    cluster = new PlaintextCluster();
    admin = cluster.admin();
    BareNode voter = cluster.startBroker(0);
    PropertiesLines config = cluster
        .nodes()
        .controllerConfig(1)
        .without("controller.quorum.voters")
        .with("controller.quorum.bootstrap.servers", "kafka-0:" + BareNodes.CONTROLLER_PORT);
    cluster.nodes().createNode(1, config).format("--no-initial-controllers").start();
    voter.awaitPort(BareNodes.CLIENT_PORT);
    Polling.until(
        "controller 1 is an observer",
        () -> quorum().observers().stream().anyMatch(observer -> observer.replicaId() == 1));
  }

  @AfterEach
  void stopProvisioners() {
    runs.forEach(ProvisionerRun::stop);
  }

  @AfterAll
  static void stopCluster() throws IOException {
    cluster.close();
  }

  /** Raising {@code kraft.version} cannot be undone. */
  @Test
  @Order(1)
  void keepsQuorumStaticIfNoControllerIsDeclared() throws Exception {
    assertEquals(List.of(SUCCESS_MESSAGE), startProvisioner().awaitExit(0));
    assertEquals(0, kraftVersion());
  }

  @Test
  @Order(2)
  void makesQuorumDynamicAndCreatesTopicWhileControllerIsMissing() throws Exception {
    ProvisionerRun run =
        startProvisioner("controller 0", "controller 2 CONTROLLER://kafka-2:9093", "topic early");
    run.awaitLine(WAITING);
    assertEquals(
        List.of("create topic early", "features: kraft.version=1 (was 0)", WAITING + "2"),
        run.lines());
    assertEquals(1, kraftVersion());
    assertEquals(Set.of(0), voters(), "the undeclared observer must not become a voter");
    assertEquals(Set.of("early"), admin.listTopics().names().get());
  }

  /** A line without endpoints declares a controller that joins the quorum by itself. */
  @Test
  @Order(3)
  void onlyWaitsForObserverWithoutDeclaredEndpoints() throws Exception {
    ProvisionerRun run = startProvisioner("controller 0", "controller 1");
    run.awaitLine(WAITING);
    assertEquals(List.of(WAITING + "1"), run.lines());
    assertEquals(Set.of(0), voters());
  }

  @Test
  @Order(4)
  void promotesDeclaredObserverOnce() throws Exception {
    String[] state = {"controller 0", "controller 1 CONTROLLER://kafka-1:9093", "topic late"};
    List<String> lines = startProvisioner(state).awaitExit(0);
    assertEquals(
        List.of("create topic late", "controller 1 votes in the quorum", SUCCESS_MESSAGE),
        lines.stream().filter(line -> !line.startsWith(WAITING)).toList());
    assertEquals(Set.of(0, 1), voters());
    cluster.awaitMetadataOnAllBrokers();
    assertEquals(List.of(SUCCESS_MESSAGE), startProvisioner(state).awaitExit(0));
  }

  @Test
  @Order(5)
  void keepsVoterThatIsNoLongerDeclared() throws Exception {
    assertEquals(List.of(SUCCESS_MESSAGE), startProvisioner("controller 0").awaitExit(0));
    assertEquals(Set.of(0, 1), voters());
  }

  private ProvisionerRun startProvisioner(String... state) throws IOException {
    Path directory = Files.createTempDirectory(cluster.nodes().workingDirectory(), "provision-");
    Path file = Files.write(directory.resolve("cluster.state"), List.of(state));
    Path client = Files.writeString(
        directory.resolve("client.properties"), "bootstrap.servers=" + cluster.addressOf(0));
    ProvisionerRun run = ProvisionerRun.inTestJvm(
        List.of("--apply", file.toString(), client.toString()), directory.resolve("output"));
    runs.add(run);
    return run;
  }

  private static int kraftVersion() throws Exception {
    cluster.awaitMetadataOnAllBrokers();
    FinalizedVersionRange level =
        admin.describeFeatures().featureMetadata().get().finalizedFeatures().get("kraft.version");
    return level == null ? 0 : level.maxVersionLevel();
  }

  private static Set<Integer> voters() throws Exception {
    return quorum().voters().stream().map(voter -> voter.replicaId()).collect(Collectors.toSet());
  }

  private static QuorumInfo quorum() throws Exception {
    return admin.describeMetadataQuorum().quorumInfo().get();
  }
}
