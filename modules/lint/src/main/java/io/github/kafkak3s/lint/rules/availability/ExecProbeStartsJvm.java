package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.KafkaTool;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.InSyncProbe;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Probe;
import java.util.Optional;
import java.util.Set;

/**
 * KK7019: reports exec probes that run a Kafka tool. Each run starts a JVM, which takes seconds of
 * CPU time.
 */
public final class ExecProbeStartsJvm implements TemplateRule {
  /** Commands that start a JVM, in addition to the Kafka tools. */
  private static final Set<String> JAVA_PROGRAMS =
      Set.of("cub", "java", "zookeeper-shell", "zookeeper-shell.sh");

  /**
   * Matches programs such as {@code pgrep} that search for a process or file by name without
   * running it.
   */
  private static final String SEARCH_PROGRAM =
      "(?:/usr)?(?:/bin/)?(?:[ep]?grep|pidof|ps|test|which)";

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    for (Probe probe : Probe.findAllIn(node.container())) {
      if (!node.image().hasJava()
          || probe.field().equals("readinessProbe") && InSyncProbe.isUsedBy(node)) {
        continue; // Skip the in-sync readiness probe, which runs a Kafka tool only until the
        // replicas are in sync.
      }
      for (YamlScalar word : probe.command()) {
        if (word.text().matches(SEARCH_PROGRAM)) {
          break;
        }
        Optional<String> tool = findJvmProgram(withScript(node, word));
        if (tool.isPresent()) {
          report(reporter, node, probe, word.location(), tool.get());
          break;
        }
      }
    }
  }

  /** Returns an argument, followed by the script in the bundle whose path it is. */
  private static String withScript(KafkaNode node, YamlScalar word) {
    return word.text() + " " + String.join("\n", ProbedAddress.readScriptLines(node, word.text()));
  }

  private static String help(KafkaNode node, Probe probe, Reporter reporter) {
    boolean mayWaitForReplicas = probe.field().equals("readinessProbe")
        && probe.command().stream()
            .anyMatch(word -> withScript(node, word).contains("--under-replicated-partitions"));
    if (mayWaitForReplicas) {
      return "fail the probe while this broker's replicas are out of sync. Once they are in sync, create a file, and skip the tool while that file exists. With a probe that only checks a port, rolling updates would not wait for the replicas";
    }
    return "use a tcpSocket probe on the port of the %s's listener"
            .formatted(node.isDedicatedController() ? "controller" : "broker")
        + new ProbePrerequisites(node, reporter.bundle()).helpFor(probe);
  }

  /** Returns the first program in a command that starts a JVM. */
  static Optional<String> findJvmProgram(String text) {
    for (String word : text.replaceAll("(?<![\\w.-])" + SEARCH_PROGRAM + " [^;&|(`\\n]*", "")
        .split("[\\s;&|()\"'`]+")) {
      String name = word.substring(word.lastIndexOf('/') + 1);
      if (JAVA_PROGRAMS.contains(name) || KafkaTool.of(name).isPresent()) {
        return Optional.of(name);
      }
    }
    return Optional.empty();
  }

  private static void report(
      Reporter reporter, KafkaNode node, Probe probe, SourceLocation location, String tool) {
    int timeout = probe.numericField("timeoutSeconds");
    boolean isTooShort = timeout <= 1;
    if (!isTooShort && probe.field().equals("startupProbe")) {
      return; // Do not report a startup probe, because it runs only until the pod has started.
    }
    Reporter.FindingBuilder report = reporter
        .at(
            location,
            "the %s starts a new JVM to run %s every %s s%s"
                .formatted(
                    probe.field(),
                    tool,
                    probe.numericField("periodSeconds"),
                    isTooShort ? ", with a timeout of 1 s" : ""))
        .consequence(
            isTooShort
                ? "on a busy node, the tool needs more than 1 s, so the probe fails. The pod then is not ready or keeps restarting"
                : "each run needs seconds of CPU time and at least 100 MB of the pod's memory. On a busy broker the probe fails, and "
                    + (probe.field().equals("readinessProbe")
                        ? "Services stop routing clients to that broker"
                        : "the kubelet kills the container")
                    + (node.workload().replicas() > 1
                        ? ". Its load then moves to the other brokers"
                        : ""))
        .help(help(node, probe, reporter));
    if (isTooShort) {
      report.markLatent();
    }
  }
}
