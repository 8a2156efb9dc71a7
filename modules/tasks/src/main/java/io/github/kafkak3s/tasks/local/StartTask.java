package io.github.kafkak3s.tasks.local;

import io.github.kafkak3s.brokers.local.KafkaJars;
import io.github.kafkak3s.brokers.local.LocalChange;
import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.LocalException;
import io.github.kafkak3s.brokers.local.LocalSettings;
import io.github.kafkak3s.brokers.local.LocalSettings.FixedPorts;
import io.github.kafkak3s.brokers.local.SavedState;
import io.github.kafkak3s.brokers.local.Windows;
import io.github.kafkak3s.brokers.local.secure.TestCredentials;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.transition.Transitions;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.TransitionRules;
import io.github.kafkak3s.operations.denials.ExpectedDenial;
import io.github.kafkak3s.tasks.CompileStep;
import io.github.kafkak3s.tasks.GoalParameters;
import io.github.kafkak3s.tasks.KafkaJarsProvider;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.TaskExecutionException;
import io.github.kafkak3s.tasks.TaskFailureException;
import io.github.kafkak3s.tasks.TaskLog;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Starts the cluster of a kafka.yaml on the local machine.
 *
 * @param heapSize the heap size of each Kafka process, or null for the default
 * @param nodeCount {@code 1} for a single broker, or null for all Kafka nodes
 * @param firstPort the first port, optionally after a host, or null for free ports
 * @param expectedDenials the denials to leave out of reports, in the format of
 *     {@link ExpectedDenial}
 * @param testFile the file with additions for tests, or null for the default
 * @param hasProductionAccess whether to leave out the topics of that file, and its permissions for
 *     the users of kafka.yaml
 * @param isPermissive whether denials are only reported, and not enforced
 */
public record StartTask(
    TaskLog log,
    KafkaJarsProvider jars,
    String heapSize,
    String nodeCount,
    String firstPort,
    boolean restartsExitedBrokers,
    String timeoutSeconds,
    List<String> expectedDenials,
    File testFile,
    boolean hasProductionAccess,
    boolean isPermissive) {
  private static final Pattern HOST_AND_PORT =
      Pattern.compile("(?:([A-Za-z0-9][A-Za-z0-9.-]{0,252}):)?(.*)");

  /** Starts the single cluster of a kafka.yaml with empty disks, for the tests of a build. */
  public StartedCluster start(CompileStep step, Compilation compilation)
      throws TaskExecutionException, TaskFailureException {
    return start(step.project(), prepare(step, compilation), "local", SavedState.temporary());
  }

  /** Adds the file for tests to a compiled kafka.yaml. */
  LocalCompilation prepare(CompileStep step, Compilation compilation) throws TaskFailureException {
    if (compilation.files().values().stream()
        .anyMatch(file -> file.spec().find(KafkaSpec.TLS).isPresent())) {
      TestCredentials.preloadInBackground();
    }
    warnAboutStaleImageDigest(step, compilation);
    return LocalCompilation.of(step, compilation, testFile, hasProductionAccess);
  }

  /**
   * Starts a cluster and waits until all brokers are ready.
   *
   * @param directory the working directory, relative to the plugin's build directory
   * @param saved the credentials, ports and disks to reuse
   */
  StartedCluster start(
      Project project, LocalCompilation compiled, String directory, SavedState saved)
      throws TaskExecutionException, TaskFailureException {
    if (nodeCount != null && !nodeCount.equals("1")) {
      throw new TaskFailureException("kafka-k3s.local.nodes: \"" + nodeCount
          + "\" is not supported. Use 1 to start a single broker, or omit the parameter to"
          + " start all Kafka nodes");
    }
    List<ExpectedDenial> expected = parseExpectedDenials(expectedDenials);
    RunnableCluster cluster = compiled.cluster();
    if (!compiled.tests().isEmpty()) {
      log.info((hasProductionAccess
              ? "Adding only the test users of "
              : "Adding the topics and permissions of ")
          + compiled.tests().name());
    }
    LocalSettings settings = new LocalSettings(
        project.module().executionDirectory().resolve(directory),
        LocalSettings.Addressing.OWN_PORTS,
        GoalParameters.parseHeapSize("local.heap", heapSize),
        nodeCount != null,
        parseFixedPorts(firstPort),
        isPermissive
            ? LocalSettings.Purpose.PERMISSIVE_DEVELOPMENT
            : LocalSettings.Purpose.DEVELOPMENT,
        saved);
    Duration limit = GoalParameters.parseSeconds("local.timeout", timeoutSeconds);
    KafkaJars kafka = jars.resolve(cluster.release(log), log);
    try {
      LocalBrokers brokers = startBrokers(cluster, kafka, settings, limit);
      logClientSettings(project, brokers.cluster(), settings.directory());
      return new StartedCluster(brokers, project, compiled, expected, isPermissive);
    } catch (LocalException e) {
      TaskFailureException failure = new TaskFailureException(
          "The brokers of " + cluster.name() + " cannot be started: " + e.getMessage());
      // Attach the exception as suppressed rather than as the cause. The failure already includes
      // its message, and Maven would print the message of a cause a second time.
      failure.addSuppressed(e);
      throw failure;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TaskExecutionException("The start of " + cluster.name() + " was interrupted", e);
    }
  }

  private void warnAboutStaleImageDigest(CompileStep step, Compilation compilation) {
    // Comparing the bundles is slow, so skip it if no image has a digest.
    if (!compilation.images().contains("@")) {
      return;
    }
    Findings changes = new Findings();
    Transitions.compareBundles(step.committed(), compilation.bundles(), Set.of(), changes);
    changes.sorted().stream()
        .filter(finding -> finding.rule() == TransitionRules.STALE_IMAGE_DIGEST)
        .forEach(finding -> log.warn(finding.message() + "\n  help: " + finding.help()));
  }

  private LocalBrokers startBrokers(
      RunnableCluster cluster, KafkaJars kafka, LocalSettings settings, Duration limit)
      throws LocalException, InterruptedException {
    LocalCluster local = LocalCluster.prepare(cluster.bundle(), cluster.cluster(), kafka, settings);
    logClusterSummary(cluster, local, kafka.release().version());
    SavedState saved = settings.saved();
    if (saved.isPersistent()) {
      log.info(
          saved.reusesDisks()
              ? "Reusing the disks of the last run. To start with empty disks, add -Dkafka-k3s.local.reset"
              : "Starting with empty disks");
    }
    return LocalBrokers.start(cluster.bundle(), local, settings, limit, restartsExitedBrokers, log);
  }

  private void logClientSettings(Project project, LocalCluster local, Path directory) {
    local
        .bootstrapServers()
        .forEach(
            (listener, all) -> log.info("Bootstrap servers of listener " + listener + ": " + all));
    String client =
        project.paths().displayPath(directory.resolve(ClientFiles.CLIENT_PROPERTIES_FILE));
    Optional<String> users = local.userConfigDirectory().map(project.paths()::displayPath);
    if (users.isPresent()) {
      log.info(
          "Connect your application as its own user, with " + users.get() + "/<name>.properties");
      log.info("For test setup only, " + client + " is a super user that bypasses all permissions");
    } else {
      log.info("Clients can connect with the configuration in " + client);
    }
  }

  static List<ExpectedDenial> parseExpectedDenials(List<String> texts) throws TaskFailureException {
    List<ExpectedDenial> expected = new ArrayList<>();
    for (String item : texts) {
      // Maven passes null for an empty element.
      String text = Objects.requireNonNullElse(item, "");
      Optional<ExpectedDenial> parsed = ExpectedDenial.parse(text);
      GoalParameters.failUnlessValid(
          parsed.isPresent(),
          "expectedDenials",
          text,
          "is not of the form user:type:name, such as shop:topic:orders.*. The types are topic, group, transactional-id and cluster");
      expected.add(parsed.orElseThrow());
    }
    return expected;
  }

  /** Logs the cluster being started and how it differs from the manifests. */
  private void logClusterSummary(RunnableCluster cluster, LocalCluster local, String version) {
    int size = local.pods().size();
    int all = cluster.cluster().nodes().size();
    boolean isOneForAll = nodeCount != null && all > 1;
    log.info("Starting " + cluster.name() + " on Kafka " + version + ": " + size
        + (size == 1 ? " pod" : " pods")
        + (isOneForAll ? " instead of " + all + ", with replication factors limited to 1" : ""));
    local.untestedParts().forEach(each -> log.info("Not reproduced locally: " + each));
    if (isPermissive) {
      log.warn("Permissions are not enforced, because kafka-k3s.local.permissive is set");
    }
    if (Windows.isCurrentSystem()) {
      log.warn(Windows.KAFKA_LIMITATION);
    }
    for (LocalChange each : local.localChanges()) {
      log.debug("%s = %s in place of %s (%s)"
          .formatted(each.subject(), each.to(), each.from(), each.reason()));
    }
  }

  /** Parses {@code kafka-k3s.local.port}. Returns empty if it is not set. */
  static Optional<FixedPorts> parseFixedPorts(String text) throws TaskFailureException {
    if (text == null) {
      return Optional.empty();
    }
    Matcher parts = HOST_AND_PORT.matcher(text);
    boolean isRight = parts.matches() && GoalParameters.isPort(parts.group(2));
    GoalParameters.failUnlessValid(
        isRight,
        "local.port",
        text,
        "is not a port or an address, such as 9092 or 172.17.0.1:9092");
    String host = parts.group(1) == null ? "127.0.0.1" : parts.group(1);
    return Optional.of(new FixedPorts(host, Integer.parseInt(parts.group(2))));
  }
}
