package io.github.kafkak3s.tasks;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.operations.status.model.CommittedManifests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Compiles a cluster of three Kafka nodes with fields or patches that affect the agent. */
final class AgentBundles {
  private static final String POOLS = "nodePools: {bus: {replicas: 3, storage: {size: 100Gi}%s}}";

  private AgentBundles() {}

  /** Returns a JSON Patch operation on the Kafka container. */
  static String operation(String op, String path, String value) {
    return "{op: %s, path: /spec/template/spec/containers/0/%s%s}"
        .formatted(op, path, op.equals("remove") ? "" : ", value: " + value);
  }

  static String patch(String... operations) {
    return "patches: [{target: {kind: StatefulSet, name: bus}, patch: [%s]}]"
        .formatted(String.join(", ", operations));
  }

  static String jvmOptions(String options) {
    return POOLS.formatted(", jvmOptions: [" + options + "]");
  }

  /** Compiles the cluster with more fields of {@code spec}, which are separated by semicolons. */
  static Compilation compile(Path project, String fields) throws IOException {
    Path file = Files.writeString(project.resolve("kafka.yaml"), """
        apiVersion: kafka-k3s/v1
        kind: KafkaCluster
        metadata: {name: bus}
        spec:
          %s
          %s
          %s
        """.formatted(
            fields.contains("version:") ? "" : "version: 4.3.1",
            fields.contains("nodePools:") ? "" : POOLS.formatted(""),
            fields.replace("; ", "\n  ")));
    Findings findings = new Findings();
    return KafkaCompiler.compile(project, file, findings)
        .orElseThrow(() -> new AssertionError(findings.sorted()));
  }

  static ManifestModel modelOf(Path project, String fields) throws IOException {
    Bundle bundle = compile(project, fields).bundles().get(0);
    return CommittedManifests.of(ManifestSet.of(bundle, "deploy/bus", new Findings()))
        .bundle();
  }
}
