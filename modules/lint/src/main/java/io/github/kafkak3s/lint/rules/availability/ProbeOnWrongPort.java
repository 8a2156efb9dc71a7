package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.KafkaTool;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.lint.NodeRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.rules.references.OpenPorts;
import io.github.kafkak3s.manifests.nodes.InSyncProbe;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.manifests.objects.Probe;
import io.github.kafkak3s.manifests.objects.ProgressProbe;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.List;
import java.util.Optional;

/** KK7020: reports a probe on a port that Kafka does not open in that pod. */
public final class ProbeOnWrongPort implements NodeRule {
  @Override
  public void check(KafkaNode node, Reporter reporter) {
    for (Probe probe : Probe.findAllIn(node.container())) {
      for (String handler : List.of("tcpSocket", "httpGet")) {
        checkHost(node, probe, handler, reporter);
        checkPort(node, probe, handler, reporter);
      }
      probe.asProgressProbe().ifPresent(script -> checkAwaitedPort(node, probe, script, reporter));
      if (node.index() == 0) {
        checkExecCommand(node, probe, reporter);
        checkAgent(node, probe, reporter);
      }
    }
  }

  private static void checkAgent(KafkaNode node, Probe probe, Reporter reporter) {
    if (InSyncProbe.isAgentCommand(probe.node().textsAt("exec", "command"))
        && node.agent().isAbsent()) {
      report(
              node,
              probe,
              probe.node().locationOf("exec", "command"),
              "reads the agent's status, but Kafka starts without the agent",
              reporter)
          .help(
              "keep -javaagent in KAFKA_OPTS, and add your own options with jvmOptions. To run Kafka without the agent's protections, replace the patch with \"agent: false\" in kafka.yaml");
    }
  }

  private static void checkPort(KafkaNode node, Probe probe, String handler, Reporter reporter) {
    YamlNode port = probe.node().at(handler, "port");
    if (port == null) {
      return;
    }
    Optional<NodeListener> asked = node.listenerAt(probe.port(node.container()).orElse(0));
    Optional<Integer> number = Ports.resolve(node.container(), port.textAt());
    if (handler.equals("httpGet") && asked.isPresent()) {
      String fault = "sends HTTP to the Kafka listener " + asked.get().name();
      report(node, probe, port.location(), fault, reporter)
          .consequence(
              "Kafka closes the connection, so the probe always fails. The pod never becomes ready or keeps restarting")
          .help("use tcpSocket instead of httpGet");
    } else if (number.isPresent() && OpenPorts.neverOpens(node, number.get())) {
      reportClosedPort(node, probe, port.location(), "port " + number.get(), reporter);
    }
  }

  private static void checkAwaitedPort(
      KafkaNode node, Probe probe, ProgressProbe script, Reporter reporter) {
    if (OpenPorts.neverOpens(node, script.port())) {
      List<YamlScalar> command = probe.command();
      String fault = "waits for port %s, but Kafka listens on %s"
          .formatted(script.port(), OpenPorts.describeListenerPorts(node));
      report(node, probe, command.get(command.size() - 2).location(), fault, reporter)
          .consequence("after every start, the pod stays unready until the probe gives up")
          .impact(Impact.NEVER_READY)
          .help("change the probe's port to a port that Kafka listens on");
    }
  }

  /**
   * Checks the addresses that an exec probe connects to. If there are several, one open port is
   * enough, because the command may need only one of them.
   */
  private static void checkExecCommand(KafkaNode node, Probe probe, Reporter reporter) {
    List<ProbedAddress> asked = ProbedAddress.findAll(node, probe);
    for (ProbedAddress address : asked) {
      if (!OpenPorts.neverOpens(node, address.port())) {
        if (asked.size() == 1) {
          checkProtocol(node, probe, address.port(), reporter);
        }
        return;
      }
    }
    if (!asked.isEmpty()) {
      ProbedAddress first = asked.get(0);
      SourceLocation location = probe.node().locationOf("exec", "command");
      reportClosedPort(node, probe, location, first.host() + ":" + first.port(), reporter);
    }
  }

  /**
   * Reports a probe that runs a Kafka tool against a secured listener without a client config file.
   * By default, the tools use neither TLS nor SASL.
   */
  private static void checkProtocol(KafkaNode node, Probe probe, int port, Reporter reporter) {
    String words = String.join(" ", probe.node().textsAt("exec", "command"));
    Optional<KafkaTool> tool = ExecProbeStartsJvm.findJvmProgram(words).flatMap(KafkaTool::of);
    Optional<NodeListener> listener = node.listenerAt(port).filter(NodeListener::isSecured);
    if (tool.isPresent() && !words.contains("config") && listener.isPresent()) {
      String fault = "runs %s without a client config file, but port %s requires %s"
          .formatted(tool.get().name(), port, listener.get().protocol().orElseThrow());
      report(node, probe, probe.node().locationOf("exec", "command"), fault, reporter)
          .help("use a tcpSocket probe on this port");
    }
  }

  private static void checkHost(KafkaNode node, Probe probe, String handler, Reporter reporter) {
    String text = probe.node().textAt(handler, "host");
    if (!text.isEmpty()) {
      reporter
          .at(
              probe.node().locationOf(handler, "host"),
              "the %s connects to the host %s instead of the pod".formatted(probe.field(), text))
          .consequence(
              "the probe does not check this pod, because the kubelet connects from the node")
          .help("remove host from the probe")
          .impact(impactOfFailingProbe(node.workload(), probe.field()))
          .about(probe.field());
    }
  }

  private static void reportClosedPort(
      KafkaNode node,
      Probe probe,
      SourceLocation location,
      String probedAddress,
      Reporter reporter) {
    String fault = "connects to %s, but Kafka listens on %s"
        .formatted(probedAddress, OpenPorts.describeListenerPorts(node));
    report(node, probe, location, fault, reporter)
        .help("change the probe's port to a port that Kafka listens on"
            + new ProbePrerequisites(node, reporter.bundle()).helpFor(probe));
  }

  private static Reporter.FindingBuilder report(
      KafkaNode node, Probe probe, SourceLocation location, String problem, Reporter reporter) {
    return reporter
        .at(
            location,
            "the %s of %s %s".formatted(probe.field(), node.workload().quotedName(), problem))
        .consequence(
            probe.field().equals("readinessProbe")
                ? "the probe always fails, so the pod never becomes ready"
                : "the probe always fails, so the kubelet keeps restarting the container")
        .impact(impactOfFailingProbe(node.workload(), probe.field()))
        .about(probe.field());
  }

  /**
   * Returns the impact of a probe that always fails. A failing readiness probe also prevents the
   * cluster from starting if the StatefulSet waits for its first pod to become ready before it
   * creates the others.
   */
  public static Impact impactOfFailingProbe(Workload workload, String probe) {
    return probe.equals("readinessProbe") && !workload.startsPodsInOrder()
        ? Impact.NEVER_READY
        : Impact.CANNOT_RUN;
  }
}
