package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an environment variable added by a patch either takes effect or is reported. */
class PatchedVariablesTest {
  private final Findings findings = new Findings();

  @TempDir
  private Path project;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{name: KAFKA_OPTS, value: -Dx=y} | -Dzone=a $(KAFKA_OPTS)",
        "{name: KAFKA_OPTS, valueFrom: {secretKeyRef: {name: a, key: b}}} | -Dzone=a $(KAFKA_OPTS)",
        "{name: CLASSPATH, value: /plugins/*} | CLASSPATH=/etc/kafka-k3s/node.jar:$(CLASSPATH)"
      })
  void appendsPatchedVariableToValueInCommand(String variable, String expectedSuffix)
      throws IOException {
    String set = compileStatefulSetWithVariable("containers", variable);
    assertTrue(set.contains(expectedSuffix + "\n"), set);
    assertEquals(List.of(), findings.sorted());
  }

  /**
   * Tests that a JVM option is not passed twice, because a duplicated agent option would start two
   * agents on the same port.
   */
  @Test
  void doesNotDuplicateOptionAlreadyInJvmOptions() throws IOException {
    assertFalse(compileStatefulSetWithVariable("containers", "{name: KAFKA_OPTS, value: -Dzone=a}")
        .contains("$(KAFKA_OPTS)"));
    assertEquals(List.of(), findings.sorted());
  }

  @ParameterizedTest
  @CsvSource({
    "containers, KAFKA_HEAP_OPTS, set heap in kafka.yaml instead",
    "containers, KAFKA_LOG4J_OPTS, set logging in kafka.yaml instead",
    "containers, LOG_DIR, patch /spec/template/spec/containers/0/command/1 instead",
    "initContainers, KAFKA_HEAP_OPTS, patch /spec/template/spec/initContainers/0/command/2 instead"
  })
  void reportsVariableOverriddenByCommand(String list, String name, String help)
      throws IOException {
    compileStatefulSetWithVariable(list, "{name: " + name + ", value: other}");
    assertEquals(List.of(help), findings.sorted().stream().map(Finding::help).toList());
    assertEquals(12, findings.sorted().get(0).location().line());
  }

  private String compileStatefulSetWithVariable(String list, String variable) throws IOException {
    Path file = Files.writeString(project.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: kafka}
        spec:
          version: 4.3.1
          tls: {secret: kafka-tls}
          nodePools:
            kafka: {replicas: 3, storage: {size: 10Gi}, jvmOptions: [-Dzone=a]}
          patches:
            - target: {kind: StatefulSet, name: kafka}
              patch:
                - {op: add, path: /spec/template/spec/%s/0/env/-, value: %s}
        """.formatted(list, variable));
    return GoldenBundles.outputFiles(KafkaCompiler.compile(
                new SourceFiles(project, file),
                CommittedBundles.NONE,
                CompileOptions.NONE,
                findings)
            .orElseThrow())
        .get("kafka/kafka-statefulset.yaml");
  }
}
