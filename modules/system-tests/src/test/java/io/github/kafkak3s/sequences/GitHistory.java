package io.github.kafkak3s.sequences;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.KafkaCompiler;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.previous.ParentCommit;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.compiler.transition.Transitions;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.bundle.Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The commits of a project. Each commit has a kafka.yaml and the bundle generated from it. */
final class GitHistory {
  record Commit(Declaration declaration, Bundle bundle) {}

  private final Path project;
  private final List<Commit> commits = new ArrayList<>();

  GitHistory(Path project) throws IOException {
    this.project = Files.createDirectories(project);
  }

  Commit head() {
    return commits.get(commits.size() - 1);
  }

  /** Generates and commits, unless the returned findings have errors. */
  Findings commit(Declaration declaration) throws IOException {
    Path file = Files.writeString(project.resolve("kafka.yaml"), declaration.toYaml());
    CommittedBundles onDisk = CommittedBundles.of(project.resolve("deploy"), "deploy");
    ParentCommit parent = new ParentCommit("commit" + commits.size(), onDisk);
    CommittedBundles committed = onDisk.withParents(() -> List.of(parent));
    Findings findings = new Findings();
    Optional<Compilation> compilation = KafkaCompiler.compile(
        new SourceFiles(project, file), committed, CompileOptions.GENERATE, findings);
    compilation.ifPresent(
        each -> Transitions.compareBundles(committed, each.bundles(), Set.of(), findings));
    if (!findings.hasErrors()) {
      add(new Commit(declaration, compilation.orElseThrow().bundles().get(0)));
    }
    return findings;
  }

  /** Reverts the last commit without running a build, as {@code git revert} does. */
  void revert() throws IOException {
    add(commits.get(Math.max(0, commits.size() - 2)));
  }

  private void add(Commit commit) throws IOException {
    commits.add(commit);
    Bundle bundle = commit.bundle();
    CaseFiles.replaceContents(project.resolve("deploy/" + bundle.directory()), bundle.files());
  }
}
