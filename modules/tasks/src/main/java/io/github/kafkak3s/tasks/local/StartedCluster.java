package io.github.kafkak3s.tasks.local;

import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.operations.denials.ExpectedDenial;
import io.github.kafkak3s.tasks.Project;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Ready brokers, with the sources that they were started from. This class implements only JDK
 * interfaces, because {@code stop} may run in another class loader than {@code start}.
 */
public final class StartedCluster implements AutoCloseable, Supplier<Optional<String>> {

  private final LocalBrokers brokers;
  private final Project project;
  private final List<ExpectedDenial> expected;
  private final boolean isPermissive;
  private DenialMonitor denials;
  private boolean hasUnreadLogs;

  StartedCluster(
      LocalBrokers brokers,
      Project project,
      LocalCompilation compiled,
      List<ExpectedDenial> expected,
      boolean isPermissive) {
    this.brokers = brokers;
    this.project = project;
    this.expected = expected;
    this.isPermissive = isPermissive;
    this.denials = new DenialMonitor(project, compiled, cluster(), expected, isPermissive);
  }

  public LocalCluster cluster() {
    return brokers.cluster();
  }

  DenialMonitor denials() {
    return denials;
  }

  /** Applies edited topics and users, and forgets the denials under the old permissions. */
  void apply(LocalCompilation compiled, Duration timeout)
      throws LocalException, InterruptedException {
    try {
      brokers
          .applyTopicsAndUsers(compiled.cluster().bundle(), timeout)
          .forEach(project.log()::debug);
    } finally {
      denials = new DenialMonitor(project, compiled, cluster(), expected, isPermissive);
    }
  }

  /** Stops the brokers, and prints the denials that have not been printed yet. */
  @Override
  public void close() {
    brokers.close();
    try {
      denials.collect();
    } catch (IOException e) {
      hasUnreadLogs = true;
      project.log().warn("Cannot check the brokers' logs for denied requests: " + e.getMessage());
    }
    denials.print();
  }

  /**
   * Returns advice if the stopped brokers denied a request unexpectedly, or their logs are lost.
   */
  @Override
  public Optional<String> get() {
    if (!hasUnreadLogs && !denials.hasDenials()) {
      return Optional.empty();
    }
    return Optional.of(
        isPermissive
            ? "Paste the lines of the report into your files, run the generate goal, and repeat the build. Once the tests pass, omit kafka-k3s.local.permissive"
            : "If a test expects a denial, list it in expectedDenials as user:type:name");
  }
}
