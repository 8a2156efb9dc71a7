package io.github.kafkak3s.tasks;

import io.github.kafkak3s.brokers.local.DenialLog;
import io.github.kafkak3s.brokers.local.LocalCluster;
import io.github.kafkak3s.brokers.local.LocalPod;
import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.core.kafka.DeniedRequest;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.operations.denials.DenialReport;
import io.github.kafkak3s.operations.denials.ExpectedDenial;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects and prints the unexpected denials of local brokers, from its creation on. */
final class DenialMonitor {

  /** Limits the memory and the output for a client that keeps trying new names. */
  private static final int MAX_REQUESTS = 500;

  private final CompileStep step;
  private final KafkaFile file;
  private final ManifestModel bundle;
  private final List<ExpectedDenial> expected;
  private final DenialLog log;
  private final Set<DeniedRequest> requests = new LinkedHashSet<>();
  private String printed = "";

  DenialMonitor(
      CompileStep step,
      Compilation compilation,
      ManifestModel bundle,
      LocalCluster cluster,
      List<ExpectedDenial> expected) {
    this.step = step;
    this.file = compilation.files().values().iterator().next();
    this.bundle = bundle;
    this.expected = expected;
    this.log = new DenialLog(cluster.pods().stream().map(LocalPod::log).toList());
  }

  /** Reads the brokers' logs, and returns whether they contain a new unexpected denial. */
  boolean collect() throws IOException {
    int before = requests.size();
    for (DeniedRequest request : log.readNew()) {
      if (requests.size() < MAX_REQUESTS
          && !request.isHarmless()
          && expected.stream().noneMatch(each -> each.matches(request))) {
        requests.add(request);
      }
    }
    return requests.size() > before;
  }

  boolean hasDenials() {
    return !requests.isEmpty();
  }

  /** Prints all denials so far, unless the report would be the same as the last report. */
  void print() {
    String report = new DenialReport(file, StateFile.of(bundle.set().ofKind("ConfigMap")), requests)
        .format(
            name -> step.paths().displayPath(step.paths().base().resolve(name).normalize()));
    if (hasDenials() && !report.equals(printed)) {
      // In a single message, the YAML has no log prefixes and can be copied.
      step.log()
          .warn(report
              + (requests.size() < MAX_REQUESTS
                  ? ""
                  : "\nLater denials are only in the brokers' logs.\n"));
      printed = report;
    }
  }
}
