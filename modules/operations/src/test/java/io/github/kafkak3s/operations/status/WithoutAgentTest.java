package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code status} for pods without the agent, also in the middle of a switch. */
class WithoutAgentTest {
  private static final String OFF = "without-agent";
  private static final String ON = "smallest";
  private static final String SECURED =
      "  agent: false\n  bootstrap: false\n  topics: {t: {partitions: 1}}\n  tls: {secret: kafka-tls}";

  private static final String OFFLINE = """
      {at: [kafka-2], unscheduled: "0/3 nodes are available: 1 node(s) were unschedulable.",
       usage: {kafka-0: hook.log-comparison=1, kafka-1: hook.log-comparison=1},
       partitions: "\\tTopic: t\\tPartition: 0\\tLeader: none\\tReplicas: 0,1,2\\tIsr: \\tElr: 2\\n"}""";

  private static final String AGENT_FILE =
      "/tmp/(elect-leaders|replicas|start-broker|ignore-|running-replicas)|may-format|new-disk";

  private static final Pattern AGENT_CLAIM = Pattern.compile(AGENT_FILE
      + "|(?i)\\bheld\\b|docs/agent.md|the agent's|two minutes, without a restart|elect a leader by themselves"
      + "|restarts by itself|automaticRecovery|Kafka rejects writes|defaults version|as soon as that is safe"
      + "|verify (the disks|all replicas)");

  @Test
  @Tag("slow")
  void noStateClaimsOrAdvisesTheAgent() throws Exception {
    List<String> wrong = new ArrayList<>();
    for (YamlNode state : statesOfThreeNodes()) {
      String text = cluster(OFF, state).statusMessages().replaceAll("(?m)^(==|  seen:) .*", "");
      AGENT_CLAIM
          .matcher(text)
          .results()
          .forEach(claim -> wrong.add(state.textAt("state") + ": " + claim.group()));
    }
    assertEquals("", String.join("\n", wrong));
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"smallest, kafka-0", "without-agent, kafka-1 kafka-2"})
  void noStateSendsAgentCommandToPodWithoutAgent(String committed, String podsWithoutAgent)
      throws Exception {
    Pattern command = Pattern.compile(
        "exec (%s) .*(%s)".formatted(podsWithoutAgent.replace(' ', '|'), AGENT_FILE));
    for (YamlNode state : statesOfThreeNodes()) {
      if (Stream.of("usage", "partitions", "inspect").allMatch(key -> state.at(key) == null)) {
        continue; // Only reports of the agent and offline partitions lead to its commands.
      }
      String text = switching(committed, podsWithoutAgent, state).statusMessages();
      assertFalse(command.matcher(text).find(), text);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "smallest,      kafka-0,         kafka-1 -c kafka -- touch /tmp/elect-leaders",
    "smallest,      kafka-0 kafka-1, --election-type unclean",
    "without-agent, kafka-1 kafka-2, kafka-0 -c kafka -- touch /tmp/elect-leaders",
    "without-agent, kafka-0 kafka-1, --election-type unclean"
  })
  void prefersTheElectionOfAnAgentDuringSwitch(
      String committed, String podsWithoutAgent, String command) throws Exception {
    String text =
        switching(committed, podsWithoutAgent, YamlNodes.parse(OFFLINE)).statusMessages();

    assertTrue(
        text.matches("(?s).*start kafka-2 again.*" + command + ".*with an empty disk now.*"), text);
  }

  @ParameterizedTest
  @CsvSource({"kafka-0 kafka-1 kafka-2, 'agent: off, so'", "kafka-2, 'agent: off in kafka-2, so'"})
  void isHealthyAndNamesUncheckedSubjects(String podsWithoutAgent, String line) throws Exception {
    List<String> lines = new ArrayList<>();

    Status status = Status.queryAndDiagnose(
        SimulatedStates.loadCommittedManifests(OFF),
        switching(OFF, podsWithoutAgent, YamlNodes.parse("{}")),
        lines::add);

    assertEquals(
        List.of(),
        status.problems().stream()
            .filter(each -> !each.cause().contains("bootstrap is still true"))
            .filter(each -> !each.hasTrait(Trait.NOTICE))
            .toList());
    assertTrue(lines.stream().anyMatch(each -> each.contains(line)), lines::toString);
    assertFalse(status.summary().contains("Not checked"), status.summary());
  }

  @Test
  void usageTableHasOnlyColumnsWithValues() throws Exception {
    List<String> lines = new ArrayList<>();
    YamlNode state = YamlNodes.parse(
        "inspect: {quorum: {leader: 0, voters: [0]}, logDirs: [{broker: 1, disks: [{totalBytes: 9000, usableBytes: 8000, replicas: {}}]}]}");

    Status.queryAndDiagnose(
        SimulatedStates.loadCommittedManifests(OFF), cluster(OFF, state), lines::add);

    assertTrue(
        lines.stream().anyMatch(line -> line.matches(" +pod +disk used *")), lines::toString);
  }

  @Test
  void replicationNeedsDnsOnlyWithOlderDefaults() throws Exception {
    Path released = CaseFiles.repositoryRoot()
        .resolve("modules/compiler/src/test/resources/released/unmodified-kafka/deploy");

    assertTrue(
        CommittedManifests.find(released, "deploy", new Findings()).get(0).replicationNeedsDns());
    assertFalse(SimulatedStates.loadCommittedManifests(OFF).replicationNeedsDns());
    assertFalse(SimulatedStates.loadCommittedManifests(ON).replicationNeedsDns());
  }

  /** The pods have started at 1797791651. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      false | written=1797791640                        | ''
      false | written=1797791700                        | A TLS Secret has changed since Kafka read it
      false | written=1797791640\\nwritten=1797791700   | A TLS Secret has changed since Kafka read it
      true  | written=1797791700                        | ''
      """)
  void reportsSecretThatChangedAfterStart(boolean hasAgent, String times, String cause)
      throws Exception {
    CommittedManifests committed =
        ScaledBundles.compileWith(SECURED.replace("agent: false", "agent: " + hasAgent));

    List<Problem> problems =
        new SimulatedKubernetes(committed, YamlNodes.parse("{pem: \"" + times + "\"}")).problems();

    assertEquals(cause, problems.stream().map(Problem::cause).collect(Collectors.joining()));
  }

  @Test
  void leavesRenewedCertificateToTheRestarter() throws Exception {
    CommittedManifests committed = ScaledBundles.compileWith(SECURED + "\n  restarter: true");

    List<Problem> problems =
        new SimulatedKubernetes(committed, YamlNodes.parse("{pem: written=1797791700}")).problems();

    assertTrue(
        problems.get(0).help().startsWith("wait if a certificate was renewed"), problems::toString);
  }

  private static List<YamlNode> statesOfThreeNodes() throws Exception {
    List<YamlNode> states = SimulatedStates.loadStates().stream()
        .filter(state -> List.of("", ON).contains(state.textAt("bundle")))
        .toList();
    assertTrue(states.size() > 200, states.size() + " states");
    return states;
  }

  private static SimulatedKubernetes switching(
      String committed, String podsWithoutAgent, YamlNode state) throws Exception {
    return cluster(committed, state)
        .withContainersOf(
            SimulatedStates.loadCommittedManifests(ON), List.of("kafka-0", "kafka-1", "kafka-2"))
        .withContainersOf(
            SimulatedStates.loadCommittedManifests(OFF), List.of(podsWithoutAgent.split(" ")));
  }

  private static SimulatedKubernetes cluster(String bundle, YamlNode state) throws Exception {
    return new SimulatedKubernetes(SimulatedStates.loadCommittedManifests(bundle), state);
  }
}
