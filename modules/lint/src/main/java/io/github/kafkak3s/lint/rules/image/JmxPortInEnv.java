package io.github.kafkak3s.lint.rules.image;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.KafkaTool;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.lint.rules.availability.ProbedAddress;
import io.github.kafkak3s.manifests.nodes.JvmPort;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Probe;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * KK4015: reports a JMX or agent port that is set in the container's environment. Kafka's tools
 * inherit the variable and try to open the same port.
 */
public final class JmxPortInEnv implements TemplateRule {
  private static final Pattern SEPARATOR = Pattern.compile("[\\s;&|()\"'`=]+");

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    for (JvmPort port : JvmPort.findAllIn(node)) {
      if (port.isOpenedByTools()
          && !reportIfProbeRunsKafkaTool(node, port, reporter)
          && !port.isAgentPort()) {
        reporter
            .at(
                port.location(),
                "%s applies to every JVM in %s, so Kafka's command-line tools try to open the same JMX port as Kafka"
                    .formatted(port.variable().name(), node.podName()))
            .consequence(
                "kafka-topics.sh and other tools fail with \"Port already in use\" when they run in the pod or in its probes")
            .help(helpForLimitingPortToKafka(node, port))
            .about(port.variable().name());
      }
    }
  }

  /**
   * Reports the first probe that runs a Kafka tool while the environment variable with the JVM port
   * is set. Returns whether there is such a probe.
   */
  private static boolean reportIfProbeRunsKafkaTool(
      KafkaNode node, JvmPort port, Reporter reporter) {
    String name = port.variable().name();
    for (String field : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
      Optional<Probe> probe = Probe.of(node.container(), field);
      Optional<String> tool =
          probe.flatMap(each -> findKafkaTool(ProbedAddress.effectiveCommand(node, each), name));
      if (tool.isPresent() && node.image().hasJava()) {
        reporter
            .at(
                port.location(),
                "the %s can never succeed. Because of %s, %s tries to open port %s, which Kafka already uses for %s"
                    .formatted(
                        field, name, tool.get(), port.number(), port.owner().displayName()))
            .related(probe.orElseThrow().location(), "the probe")
            .severity(Severity.ERROR)
            .impact(Impact.CANNOT_RUN)
            .consequence("the tool exits with \"Address already in use\", and "
                + (field.equals("readinessProbe")
                    ? "the pod never becomes ready"
                    : "the kubelet restarts Kafka again and again"))
            .help(helpForLimitingPortToKafka(node, port) + ". Alternatively, use a tcpSocket probe")
            .about(name);
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the Kafka tool that a command runs, or empty if the command may unset or override the
   * given environment variable.
   */
  private static Optional<String> findKafkaTool(String command, String variable) {
    List<String> words = List.of(SEPARATOR.split(command));
    if (words.contains(variable) || command.contains("env -i")) {
      return Optional.empty();
    }
    return words.stream()
        .map(word -> word.substring(word.lastIndexOf('/') + 1))
        .filter(name -> KafkaTool.of(name).isPresent() && !name.startsWith("kafka-server-"))
        .findFirst();
  }

  private static String helpForLimitingPortToKafka(KafkaNode node, JvmPort port) {
    if (port.isAgentPort()) {
      return "move the JVM option for %s to EXTRA_ARGS, which only kafka-server-start reads"
          .formatted(port.owner().displayName());
    }
    return "set the variable only in the command that starts Kafka"
        + (node.image().mapsAllKafkaVariables() ? ", or use KAFKA_JMX_PORT instead" : "");
  }
}
