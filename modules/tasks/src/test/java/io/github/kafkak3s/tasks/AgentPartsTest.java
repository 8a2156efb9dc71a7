package io.github.kafkak3s.tasks;

import static io.github.kafkak3s.tasks.AgentBundles.operation;
import static io.github.kafkak3s.tasks.AgentBundles.patch;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.previous.VersionReader;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.nodes.Agent;
import io.github.kafkak3s.manifests.nodes.AgentPart;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which parts of the agent are read from generated and released bundles. */
class AgentPartsTest {
  private static final String SECRET_VARIABLE =
      "{name: %s, valueFrom: {secretKeyRef: {name: jvm, key: options}}}";

  @TempDir
  private Path project;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      -Da=b                                                      | SPACE_GUARD        | ACTIVE
      -Dkafka-k3s.spaceGuard=false                               | SPACE_GUARD        | INACTIVE
      -Dkafka-k3s.spaceGuard=false                               | PEER_CHECKS        | ACTIVE
      -Dkafka-k3s.spaceGuardian=false                            | SPACE_GUARD        | ACTIVE
      -Dkafka-k3s.peerChecks=false, -Dkafka-k3s.peerChecks=TRUE  | PEER_CHECKS        | ACTIVE
      -Dkafka-k3s.diskWatchdog                                   | DISK_WATCHDOG      | INACTIVE
      -Dkafka-k3s.producerIdLimit=1                              | PRODUCER_ID_LIMIT  | INACTIVE
      -Dkafka-k3s.hostsFile=/tmp/other                           | PEER_ADDRESSES     | INACTIVE
      -Dkafka-k3s.automaticRecovery=false                        | AUTOMATIC_RECOVERY | INACTIVE
      -Dkafka-k3s.automaticRecovery=FALSE                        | AUTOMATIC_RECOVERY | ACTIVE
      """)
  void readsJvmOptionsAsTheAgentDoes(String options, AgentPart part, Agent.State expected)
      throws IOException {
    assertEquals(expected, agentOf(AgentBundles.jvmOptions(options)).stateOf(part));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      replace | command/5 | KAFKA_OPTS=-Dkafka-k3s.peerChecks=true                  | PEER_CHECKS | INACTIVE
      replace | command/5 | KAFKA_OPTS=-javaagent:/opt/jmx.jar=9404:/etc/node.jar=x | READINESS   | INACTIVE
      replace | command/5 | A=b                                                     | LOG_GUARD   | INACTIVE
      replace | command/5 | A=b                                                     | FORMAT_GUARD | ACTIVE
      replace | command/6 | A=b                                                     | PORT        | INACTIVE
      replace | readinessProbe | {tcpSocket: {port: 9092}}                          | LOG_GUARD   | ACTIVE
      add     | envFrom   | [{secretRef: {name: other}}]                            | PEER_CHECKS | ACTIVE
      add     | env/-     | {name: EXTRA_ARGS, value: -Dkafka-k3s.peerChecks=false} | PEER_CHECKS | INACTIVE
      add     | env/-     | {name: JAVA_TOOL_OPTIONS, value: -Dkafka-k3s.peerChecks=false} | PEER_CHECKS | ACTIVE
      add     | args/-    | --override=authorizer.class.name=org.example.Own        | SPACE_GUARD | INACTIVE
      """)
  void readsPatchedContainer(
      String op, String path, String value, AgentPart part, Agent.State expected)
      throws IOException {
    assertEquals(expected, agentOf(patch(operation(op, path, value))).stateOf(part));
  }

  @Test
  void optionsFromSecretAreUnknown() throws IOException {
    Agent replaced = agentOf(patch(
        operation("replace", "command/5", "A=b"),
        operation("add", "env/-", SECRET_VARIABLE.formatted("KAFKA_OPTS"))));
    Agent extended =
        agentOf(patch(operation("add", "env/-", SECRET_VARIABLE.formatted("EXTRA_ARGS"))));

    assertEquals(Agent.State.UNKNOWN, replaced.stateOf(AgentPart.READINESS));
    assertEquals(Agent.State.ACTIVE, extended.stateOf(AgentPart.READINESS));
    assertEquals(Agent.State.UNKNOWN, extended.stateOf(AgentPart.PEER_CHECKS));
  }

  @Test
  void releasedBrokersHaveThePartsOfTheirDefaultsVersion() {
    Map<AgentPart, Integer> firstVersions = Map.of(
        AgentPart.PORT,
        10,
        AgentPart.JVM_RECOVERY,
        10,
        AgentPart.LOG_GUARD,
        11,
        AgentPart.DISK_WATCHDOG,
        11,
        AgentPart.PRODUCER_ID_LIMIT,
        11,
        AgentPart.PEER_ADDRESSES,
        12,
        AgentPart.PEER_CHECKS,
        13,
        AgentPart.START_PROGRESS,
        14,
        AgentPart.SPACE_GUARD,
        14);
    List<CommittedManifests> bundles =
        CommittedManifests.find(CaseFiles.groupDirectory("released"), "released", new Findings());

    assertTrue(bundles.size() >= 20, bundles.size() + " bundles");
    for (CommittedManifests bundle : bundles) {
      KafkaNode broker = bundle.brokers().get(0);
      int version = Integer.parseInt(
          broker.workload().object().annotations().getOrDefault("kafka-k3s/defaults", "1"));
      boolean hasAgent = VersionReader.hasAgent(broker.workload().object());
      firstVersions.forEach((part, first) -> assertEquals(
          hasAgent && version >= first ? Agent.State.ACTIVE : Agent.State.INACTIVE,
          broker.agent().stateOf(part),
          part + " in " + bundle.directory()));
    }
  }

  private Agent agentOf(String fields) throws IOException {
    return AgentBundles.modelOf(project, fields).nodes().get(0).agent();
  }
}
