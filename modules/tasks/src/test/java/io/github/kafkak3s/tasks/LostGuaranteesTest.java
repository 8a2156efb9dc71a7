package io.github.kafkak3s.tasks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.lint.proof.LostGuarantees;
import io.github.kafkak3s.lint.proof.Proof;
import io.github.kafkak3s.manifests.LintContext;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the guarantees that the plan lists as weakened. */
class LostGuaranteesTest {

  private static final String POOL = "nodePools: {kafka: {replicas: 3, storage: {size: 50Gi}}}";

  @TempDir
  private Path directory;

  /** Each side has fields of {@code spec}, separated by semicolons. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      '' | config: {log.flush.interval.messages: 10000} | loses the acknowledged records of about the last 30 seconds (default topics)
      '' | config: {log.flush.interval.messages: 9, log.flush.interval.ms: 1000} | Kafka ignores log.flush.interval.ms
      topics: [a, b] | topics: {a: {}, b: {config: {flush.messages: 9}}} | last 30 seconds (topic "b")
      topics: {a: {config: {flush.messages: 9}}} | topics: {a: {config: {flush.messages: 9}}}; config: {log.flush.interval.messages: 9} | last 30 seconds (default topics)
      '' | topics: {a: {replicationFactor: 1}} | reads stop when kafka-0 is down (topic "a")
      topics: {a: {replicationFactor: 1}, b: {}} | topics: {a: {replicationFactor: 1}, b: {replicationFactor: 1}} | acknowledged records are lost when kafka-0 loses its disk (topic "b")
      topics: {a: {replicationFactor: 3}}; config: {default.replication.factor: 1} | topics: [a]; config: {default.replication.factor: 1} | reads stop when kafka-0 is down (topic "a")
      topics: [a] | topics: {a: {config: {min.insync.replicas: 1}}} | a write can be acknowledged by 1 instead of 2 replicas (topic "a")
      '' | topics: {a: {replicationFactor: 2, config: {min.insync.replicas: 1}}} | a write can be acknowledged by 1 instead of 2 replicas (topic "a")
      '' | config: {broker.session.timeout.ms: 1h} | writes pause for up to 60 minutes
      '' | automaticRecovery: false | automatic recovery is off
      '' | config: {unclean.leader.election.enable: true} | an unclean leader election can lose acknowledged records when kafka-0 is down
      config: {min.insync.replicas: 1} | config: {min.insync.replicas: 1, unclean.leader.election.enable: true} | an out-of-sync replica can become the leader
      topics: [a] | topics: {a: {exemptFromGuarantees: rebuilt from the database}} | topic "a" is exempt from the guarantees: rebuilt from the database
      '' | nodePools: {kafka: {replicas: 3, spread: none, storage: {size: 50Gi}}} | pods may share a Kubernetes node
      '' | nodePools: {kafka: {replicas: 3, firstNodeId: 0, storage: {size: 50Gi}}, more: {replicas: 1, roles: [broker], firstNodeId: 9, storage: {size: 50Gi}}} | writes stop while an update restarts
      """)
  void statesLoss(String before, String after, String expected) throws IOException {
    String losses = String.join("\n", lossesBetween(before, after));

    assertTrue(losses.contains(expected), losses);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      automaticRecovery: false | ''
      automaticRecovery: false | automaticRecovery: false
      '' | automaticRecovery: true
      '' | topics: [a]; config: {compression.type: zstd}
      config: {log.flush.interval.messages: 9} | ''
      config: {log.flush.interval.messages: 9} | config: {log.flush.interval.messages: 99}; topics: [a]
      topics: {a: {replicationFactor: 1}} | topics: {a: {replicationFactor: 1, partitions: 2}, b: {}}
      '' | nodePools: {kafka: {replicas: 5, storage: {size: 50Gi}}}
      nodePools: {kafka: {replicas: 1, storage: {size: 50Gi}}} | ''
      """)
  void statesNothingIfNoGuaranteeIsWeaker(String before, String after) throws IOException {
    assertEquals(List.of(), lossesBetween(before, after));
  }

  @Test
  void statesNothingIfATopicGetsAFourthReplica() throws IOException {
    String cluster =
        "nodePools: {controller: {roles: [controller], firstNodeId: 100, replicas: 5, storage: {size: 10Gi}}, broker: {roles: [broker], firstNodeId: 0, replicas: 4, storage: {size: 10Gi}}}; topics: {a: {replicationFactor: %s}}";
    assertEquals(List.of(), lossesBetween(cluster.formatted(3), cluster.formatted(4)));
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void proofFollowsAutomaticRecovery(boolean isOn) throws IOException {
    Proof proof = Proof.of(modelOf("automaticRecovery: " + isOn)).get(0);

    assertEquals(!isOn, proof.describeFailures().toString().contains("automatic recovery is off"));
  }

  private List<String> lossesBetween(String before, String after) throws IOException {
    return LostGuarantees.between(modelOf(before), modelOf(after));
  }

  private ManifestModel modelOf(String fields) throws IOException {
    String spec = fields.replace("; ", "\n") + (fields.contains("nodePools") ? "" : "\n" + POOL);
    Path file = Files.writeString(
        directory.resolve("kafka.yaml"),
        "apiVersion: kafka-k3s/v1\nkind: KafkaCluster\nmetadata: {name: kafka}\nspec:\n  version: 4.3.1\n"
            + spec.indent(2));
    Findings findings = new Findings();
    Compilation compilation = KafkaCompiler.compile(directory, file, findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()));
    return ManifestModel.of(
        ManifestSet.of(compilation.bundles().get(0), "deploy/kafka", findings),
        LintContext.NONE,
        new OptionCatalogues());
  }
}
