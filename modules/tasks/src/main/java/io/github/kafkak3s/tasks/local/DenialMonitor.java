package io.github.kafkak3s.tasks.local;

import io.github.kafkak3s.brokers.local.DenialLog;
import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.LocalPod;
import io.github.kafkak3s.compiler.spec.TestFile;
import io.github.kafkak3s.core.kafka.ClientActivity;
import io.github.kafkak3s.core.kafka.DeniedRequest;
import io.github.kafkak3s.core.kafka.FailedHandshake;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import io.github.kafkak3s.operations.denials.DenialReport;
import io.github.kafkak3s.operations.denials.ExpectedDenial;
import io.github.kafkak3s.tasks.Project;
import java.io.IOException;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Collects and prints the unexpected denials, failed handshakes and missing topics of local
 * brokers, from its creation on.
 */
final class DenialMonitor {

  /** Limits the memory and the output for a client that keeps trying new names. */
  private static final int MAX_REQUESTS = 500;

  private static final String HANDSHAKE_HELP =
      "give the client all properties of its file, and not only the bootstrap servers. In Spring, build your own factory beans from KafkaProperties";

  private final Project project;
  private final TestFile tests;
  private final StateFile state;
  private final Set<String> initialTopics;
  private final boolean isPermissive;
  private final List<ExpectedDenial> expected;
  private final DenialLog log;
  private final Set<DeniedRequest> requests = new LinkedHashSet<>();
  private final Set<FailedHandshake> printedHandshakes = EnumSet.noneOf(FailedHandshake.class);
  private String printed = "";

  DenialMonitor(
      Project project,
      LocalCompilation compiled,
      LocalCluster cluster,
      List<ExpectedDenial> expected,
      boolean isPermissive) {
    this.project = project;
    this.tests = compiled.tests();
    this.state = StateFile.of(compiled.cluster().bundle().set().ofKind("ConfigMap"));
    this.initialTopics = new HashSet<>(cluster.topicsOnDisks());
    // A topic that the provisioner has just created may not be on a disk yet.
    state.lines(StateLine.Kind.TOPIC).stream()
        .filter(topic -> !topic.isAbsent())
        .forEach(topic -> initialTopics.add(topic.name()));
    this.isPermissive = isPermissive;
    this.expected = expected;
    this.log = new DenialLog(cluster.pods().stream().map(LocalPod::log).toList());
  }

  /** Reads the brokers' logs, and returns whether they contain something new to report. */
  boolean collect() throws IOException {
    int before = requests.size();
    int handshakesBefore = log.failedHandshakes().size();
    Set<String> missingBefore = missingTopics();
    for (DeniedRequest request : log.readNew()) {
      if (requests.size() < MAX_REQUESTS
          && !request.isHarmless()
          && expected.stream().noneMatch(each -> each.matches(request))) {
        requests.add(request);
      }
    }
    return requests.size() > before
        || log.failedHandshakes().size() > handshakesBefore
        || !missingBefore.containsAll(missingTopics());
  }

  private Set<String> missingTopics() {
    return log.requestedTopics().stream()
        .filter(topic -> !topic.startsWith("__"))
        .filter(topic -> !initialTopics.contains(topic) && !log.createdTopics().containsKey(topic))
        .limit(MAX_REQUESTS)
        .collect(Collectors.toSet());
  }

  boolean hasDenials() {
    return !requests.isEmpty();
  }

  /** Prints all denials so far, unless the report would be the same as the last report. */
  void print() {
    for (FailedHandshake handshake : log.failedHandshakes()) {
      if (printedHandshakes.add(handshake)) {
        project
            .log()
            .warn(String.join("\n  help: ", handshake.cause(), handshake.help(), HANDSHAKE_HELP));
      }
    }
    ClientActivity activity = new ClientActivity(requests, missingTopics(), log.createdTopics());
    String report = new DenialReport(tests, state, activity, isPermissive)
        .format(name ->
            project.paths().displayPath(project.paths().base().resolve(name).normalize()));
    if (!report.isBlank() && !report.equals(printed)) {
      // In a single message, the YAML has no log prefixes and can be copied.
      project
          .log()
          .warn(report
              + (requests.size() < MAX_REQUESTS
                  ? ""
                  : "\nLater denials are only in the brokers' logs.\n"));
      printed = report;
    }
  }
}
