package io.github.kafkak3s.compiler.plan;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.previous.ParentCommit;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.compiler.transition.Transitions;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.TransitionRules;
import io.github.kafkak3s.manifests.bundle.Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** An in-memory project in which each commit is planned, accepted and written, as by generate. */
public final class PlannedProject {
  private final Path project = Jimfs.newFileSystem(Configuration.unix()).getPath("/project");
  private final Path output = project.resolve("deploy");
  private Bundle bundle;
  private int commits;

  /** Creates a project without a cluster, which has the given files. */
  PlannedProject(Map<String, String> files) throws IOException {
    Files.createDirectories(project);
    CaseFiles.replaceContents(project, files);
  }

  public PlannedProject(String kafkaYaml) throws IOException {
    this(Map.of());
    commit(kafkaYaml);
  }

  /**
   * Commits a kafka.yaml without environments, and returns its plan against the previous commit.
   */
  public Plan commit(String kafkaYaml) throws IOException {
    Files.writeString(project.resolve("kafka.yaml"), kafkaYaml);
    CommittedBundles onDisk = CommittedBundles.of(output, "deploy");
    ParentCommit head = new ParentCommit("commit" + commits++, onDisk);
    CommittedBundles committed = onDisk.withParents(() -> List.of(head));
    bundle = compile(committed, Map.of());
    Planner planner = new Planner();
    Map<String, String> accepted = Transitions.compareBundles(
            committed, List.of(bundle), Set.copyOf(TransitionRules.ids()), new Findings(), planner)
        .acceptedRuleIds();
    if (!accepted.isEmpty()) {
      bundle = compile(committed, accepted);
    }
    CaseFiles.replaceContents(bundleDirectory(), bundle.files());
    List<Change> changes = planner.changesByDirectory().getOrDefault(bundle.directory(), List.of());
    return new Plan(bundle.directory(), changes, List.of());
  }

  public Bundle bundle() {
    return bundle;
  }

  public Path bundleDirectory() {
    return output.resolve(bundle.directory());
  }

  private Bundle compile(CommittedBundles committed, Map<String, String> accepted) {
    Findings findings = new Findings();
    return KafkaCompiler.compile(
            new SourceFiles(project, project.resolve("kafka.yaml")),
            committed,
            CompileOptions.GENERATE.accepting(accepted),
            findings)
        .orElseThrow(() -> new AssertionError(findings.sorted().stream()
            .map(each -> each + ", help: " + each.help())
            .toList()))
        .bundles()
        .get(0);
  }
}
