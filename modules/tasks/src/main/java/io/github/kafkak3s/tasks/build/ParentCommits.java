package io.github.kafkak3s.tasks.build;

import io.github.kafkak3s.compiler.CompileOptions;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.previous.ParentCommit;
import io.github.kafkak3s.operations.git.ChangedFiles;
import io.github.kafkak3s.tasks.CompileStep;
import io.github.kafkak3s.tasks.OutputDirectory;
import io.github.kafkak3s.tasks.Project;
import java.util.ArrayList;
import java.util.List;

/** Reads the commits on which the next commit builds, so that edited topics can be compared. */
record ParentCommits(Project project) {
  /** Returns the compile step of a goal that prepares the next commit. */
  CompileStep compileStep(CompileOptions options) {
    CommittedBundles onDisk = new OutputDirectory(project).bundles();
    return new CompileStep(project, onDisk.withParents(() -> read(onDisk)), options);
  }

  private List<ParentCommit> read(CommittedBundles onDisk) {
    List<ParentCommit> parents = new ArrayList<>();
    boolean isReverting = ChangedFiles.isReverting(project.outputDirectory());
    ChangedFiles.sinceParents(project.outputDirectory())
        .forEach((id, changes) -> parents.add(new ParentCommit(
            id,
            onDisk.ofOtherCommit(id + ":" + project.relativeOutputPath(), changes.oldContents()),
            isReverting)));
    return parents;
  }
}
