package io.github.kafkak3s.sequences;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.sequences.Violation.Kind;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * The pod of the provisioner's Deployment. The provisioner of an earlier release runs once, in an
 * init container, and has only a log instead of a report.
 */
final class ProvisionerPod {
  private static final Set<String> TRANSIENT_CODES =
      Set.of("kafka-unreachable", "not-compared", "retrying");

  private final Namespace namespace;
  private final PrintStream log;
  private Program program;
  private Path pod;
  private boolean runsOnce;
  private String revision = "";
  private int loggedCharacters;
  private List<YamlNode> unappliedItems = List.of();

  ProvisionerPod(Namespace namespace, PrintStream log) {
    this.namespace = namespace;
    this.log = log;
  }

  /**
   * Replaces the pod if its template has changed, and waits for a pass over the current cluster.
   */
  void awaitPass() throws Exception {
    YamlNode template =
        namespace.find("Deployment", "kafka-provision").orElseThrow().at("spec", "template");
    String wanted = template.textAt("metadata", "annotations", "kafka-k3s/config-sha256");
    if (!wanted.equals(revision) || (runsOnce && !reportsMatch())) {
      replace(template.at("spec"));
      revision = wanted;
    }
    try {
      if (runsOnce) {
        awaitInitContainer();
      } else {
        awaitNewReport();
      }
    } finally {
      String output = program.output();
      log.print(output.substring(loggedCharacters).indent(4));
      loggedCharacters = output.length();
    }
  }

  private void replace(YamlNode spec) throws Exception {
    delete();
    pod = namespace.createPodDirectory();
    runsOnce = !spec.itemsAt("initContainers").isEmpty();
    loggedCharacters = 0;
    program = namespace.start(spec, pod);
  }

  private void awaitInitContainer() throws Exception {
    Violation.await(
        "the provisioner",
        () -> program.hasEnded()
            || program.output().matches("(?s).*waiting (until|for a restore).*"));
    program.terminate();
  }

  private void awaitNewReport() throws Exception {
    // The next report can come from a pass that has already started.
    long pass = Long.parseLong(readReport().textAt("pass")) + 2;
    Violation.await("a pass of the provisioner", () -> {
      if (program.hasEnded()) {
        throw new Violation(
            Kind.NO_CONVERGENCE, "the provisioner exits with " + program.exitCode());
      }
      YamlNode report = readReport();
      unappliedItems = report.itemsAt("items");
      boolean isDone = Long.parseLong(report.textAt("pass")) >= pass
          && unappliedItems.stream()
              .noneMatch(item -> TRANSIENT_CODES.contains(item.textAt("code")));
      if (!isDone) {
        requestPassAfter(report.textAt("pass"));
      }
      return isDone;
    });
  }

  /** Adds a file to the mounted Secrets, which starts a pass without waiting for the interval. */
  private void requestPassAfter(String pass) throws IOException {
    Path file = pod.resolve("etc/kafka-k3s-passwords/unused-" + pass);
    if (!Files.exists(file)) {
      Files.createFile(file);
    }
  }

  private YamlNode readReport() throws IOException {
    Path reportFile = pod.resolve("tmp/provision/report.json");
    return Namespace.parse(Files.exists(reportFile) ? Files.readString(reportFile) : "pass: -1");
  }

  boolean reportsMatch() {
    return runsOnce
        ? program.output().contains("match the declared state")
        : unappliedItems.isEmpty();
  }

  /** Returns whether the last pass has just found a match. */
  boolean hasConfirmedMatch() {
    return !runsOnce && reportsMatch();
  }

  /** Returns whether the provisioner asks the user to restore, recreate or delete the topic. */
  boolean reportsFailureOf(String topic) {
    if (runsOnce) {
      return program.output().contains("Topic " + topic + " has vanished");
    }
    return reports(topic, "vanished")
        || reports(topic, "unfinished-restore")
        || reports(topic, "topic-reappeared");
  }

  boolean holdsRetention() {
    return reports(Declaration.ORDERS, "keeps-less");
  }

  private boolean reports(String topic, String code) {
    return unappliedItems.stream()
        .anyMatch(
            item -> item.textAt("name").equals(topic) && item.textAt("code").equals(code));
  }

  void delete() throws Exception {
    revision = "";
    if (program != null) {
      program.terminate();
    }
  }
}
