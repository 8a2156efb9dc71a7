package io.github.kafkak3s.e2e;

/** Argo CD or Flux, set up to deploy the commits of one test project. */
interface GitOpsTool {
  /** Commits and pushes the project, and waits until the tool has applied that commit. */
  void pushAndAwaitSync();

  /** Stops deploying the project, and keeps the objects that were deployed. */
  void delete();
}
