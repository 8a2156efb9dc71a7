package io.github.kafkak3s.compiler.plan;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests the plan of each change in {@code plans}. A case has three parts, separated by {@code ---}:
 * the old fields of {@code spec} or "no cluster", the new fields, and the expected plan.
 */
class PlanCasesTest {
  private static final String SEPARATOR = "---\n";
  private static final List<String> DEFAULT_FIELDS = List.of(
      "version: 4.3.1",
      "nodePools: {kafka: {replicas: 3, storage: {size: 100Gi}}}",
      "tls: {secret: kafka-tls}",
      "authentication: scram-sha-512");

  private static final String EXTRA_MANIFESTS = """
      {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 1000}
      ---
      {apiVersion: cert-manager.io/v1, kind: ClusterIssuer, metadata: {name: ca}, spec: {selfSigned: {}}}
      ---
      {apiVersion: v1, kind: ConfigMap, metadata: {name: app, namespace: kafka}, data: {password: hunter2}}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: reader}
      rules: [{apiGroups: [""], resources: [secrets], verbs: [get]}]
      """;

  @TestFactory
  Stream<DynamicTest> printsExpectedPlan() throws IOException {
    Path directory = CaseFiles.groupDirectory("plans");
    return CaseFiles.readFiles(directory).keySet().stream()
        .map(name -> dynamicTest(name, () -> assertPlan(directory.resolve(name))));
  }

  private static void assertPlan(Path file) throws IOException {
    String[] parts = Files.readString(file).split("(?m)^" + SEPARATOR, 3);
    PlannedProject project = new PlannedProject(Map.of("extra.yaml", EXTRA_MANIFESTS));
    if (!parts[0].equals("no cluster\n")) {
      project.commit(kafkaYaml(parts[0]));
    }
    Plan plan = project.commit(kafkaYaml(parts[1]));
    PlanReport report = PlanReports.reportOf(plan);
    // The name of a Job ends in a digest, which changes with the runtime jars.
    String console = PlanReports.consoleText(report).replaceAll("-[0-9a-f]{10}\\b", "-<digest>");

    GoldenFiles.assertFileMatches(file, String.join(SEPARATOR, parts[0], parts[1], console));
    String allFormats = console + MarkdownPlan.format(report) + JsonPlan.format(report);
    assertFalse(allFormats.contains("hunter2"), allFormats);
  }

  private static String kafkaYaml(String fields) {
    StringBuilder spec = new StringBuilder(fields);
    for (String field : DEFAULT_FIELDS) {
      String key = field.substring(0, field.indexOf(':') + 1);
      if (fields.lines().noneMatch(line -> line.startsWith(key))) {
        spec.append(field).append('\n');
      }
    }
    return "apiVersion: kafka-k3s/v1\nkind: KafkaCluster\nmetadata: {name: kafka}\nspec:\n"
        + spec.toString().indent(2);
  }
}
