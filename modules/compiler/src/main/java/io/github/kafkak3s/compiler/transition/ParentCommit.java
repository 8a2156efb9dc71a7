package io.github.kafkak3s.compiler.transition;

/** A commit on which the next commit builds: the last commit, or one side of a merge. */
public record ParentCommit(String id, CommittedBundles bundles) {}
