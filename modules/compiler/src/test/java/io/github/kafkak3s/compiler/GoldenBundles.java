package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.diagnostics.CompilerRules;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.bundle.Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Compiles the golden test cases in {@code bundles/<name>/kafka.yaml}. */
public final class GoldenBundles {
  public static final String GROUP = "bundles";

  private GoldenBundles() {}

  /** Compiles a case into an in-memory output directory. */
  public static Path compileToDirectory(String name) throws IOException {
    Path deploy = Jimfs.newFileSystem(Configuration.unix()).getPath("/" + name + "/deploy");
    CaseFiles.replaceContents(
        deploy, outputFiles(compile(CaseFiles.groupDirectory(GROUP).resolve(name))));
    return deploy;
  }

  /** Returns the in-memory output directory of a cluster scaled from one Kafka node to three. */
  public static Path compileScaledUpCluster() throws IOException {
    return compileScaledUpCluster("kafka: {replicas: %s, storage: {size: 10Gi}}");
  }

  /**
   * Compiles a cluster with one replica, then again with three, and returns the output directory.
   *
   * @param pools the YAML of the node pools, with {@code %s} in place of the replica count
   */
  public static Path compileScaledUpCluster(String pools) throws IOException {
    Path project = Jimfs.newFileSystem(Configuration.unix()).getPath("/grown");
    Path deploy = Files.createDirectories(project.resolve("deploy"));
    for (int nodes : List.of(1, 3)) {
      Path file = Files.writeString(
          project.resolve("kafka.yaml"), """
          apiVersion: kafka-k3s/v1
          kind: KafkaCluster
          metadata: {name: kafka}
          spec:
            version: 4.3.1
            bootstrap: %s
            nodePools: {%s}
          """.formatted(nodes == 1, pools.formatted(nodes)));
      Findings findings = new Findings();
      Compilation compilation = KafkaCompiler.compile(
              new SourceFiles(project, file),
              CommittedBundles.of(deploy, "deploy"),
              CompileOptions.NONE,
              findings)
          .orElseThrow(() -> new AssertionError(findings.sorted()));
      CaseFiles.replaceContents(deploy, outputFiles(compilation));
    }
    return deploy;
  }

  /** Compiles a case and fails on any unexpected finding. */
  static Compilation compile(Path directory) {
    Findings findings = new Findings();
    Optional<Compilation> compilation =
        KafkaCompiler.compile(directory, directory.resolve("kafka.yaml"), findings);
    assertEquals(List.of(), unexpectedFindings(findings));
    return compilation.orElseThrow();
  }

  /** Returns the output files by relative path. */
  static SortedMap<String, String> outputFiles(Compilation compilation) {
    SortedMap<String, String> texts = new TreeMap<>();
    for (Bundle bundle : compilation.bundles()) {
      bundle.files().forEach((name, text) -> texts.put(bundle.directory() + "/" + name, text));
    }
    texts.put("images.txt", compilation.images());
    if (!compilation.notes().isEmpty()) {
      texts.put("notes.txt", String.join("\n", compilation.notes()) + "\n");
    }
    return texts;
  }

  /** Omits the warning about a minimum ISR of 1, which cases need for topics with two replicas. */
  public static List<Finding> unexpectedFindings(Findings findings) {
    return findings.sorted().stream()
        .filter(finding -> !finding.rule().equals(CompilerRules.MIN_ISR_ONE))
        .toList();
  }
}
