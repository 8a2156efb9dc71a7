package io.github.kafkak3s.lint;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.manifests.LintContext;
import java.io.IOException;
import java.util.TreeSet;

/** The hand-written sample manifests that this project started from. They contain many mistakes. */
final class HandWrittenSample {
  private HandWrittenSample() {}

  /** Reads the sample manifests, with a target cluster of one K3s server and two agents. */
  static RuleCase read() throws IOException {
    return new RuleCase(
        CaseFiles.readFiles(CaseFiles.groupDirectory("lint/hand-written/manifests")),
        LintContext.NONE.withNodes(LintContext.placeholderNodes(1, 2)),
        new TreeSet<>());
  }
}
