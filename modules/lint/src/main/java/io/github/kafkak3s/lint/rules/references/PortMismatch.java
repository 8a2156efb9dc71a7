package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.rules.availability.ProbeOnWrongPort;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.NetworkPolicy;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.manifests.objects.Probe;
import io.github.kafkak3s.manifests.objects.Service;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * KK1007: reports references to a port that no container opens.
 *
 * <p>A named port needs a container port of that name. A port number is checked only if all ports
 * of the pods are known, because {@code containerPort} is informational. Headless Services are
 * skipped, because their ports have no effect. KK7020 covers port numbers in probes.
 */
public final class PortMismatch implements LintRule {
  private static final Pattern MONITORING_PORT_NAME =
      Pattern.compile("metrics|jmx|prometheus|exporter");
  private static final String CLIENT_PORT_HELP = "connect to the port of a client listener instead";
  private static final List<String> PROBE_HANDLER_FIELDS = List.of("tcpSocket", "httpGet");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (Service service : bundle.services()) {
      if (!service.isHeadless()) {
        checkServicePorts(bundle, service, reporter);
      }
    }
    for (Workload workload : bundle.workloads()) {
      for (Container container : workload.allContainers()) {
        checkProbePorts(workload, container, reporter);
      }
      if (bundle.nodesOf(workload).isEmpty()) {
        K8sObject object = workload.object();
        for (BrokerAddress address : BrokerAddress.findAllHostPorts(workload)) {
          if (reportIfServiceLacksPort(object, object.namespace(), address, reporter)) {
            break;
          }
        }
        List<BrokerAddress> servers = BrokerAddress.findBootstrapServers(bundle, workload);
        checkBootstrapServers(
            bundle,
            object,
            object.namespace(),
            servers,
            PlaintextClientDetector.isUnsecured(workload),
            reporter);
      }
    }
    for (K8sObject scaler : bundle.set().ofKind("ScaledObject")) {
      checkBootstrapServers(
          bundle,
          scaler,
          BootstrapHostCheck.KEDA_NAMESPACE,
          BrokerAddress.findInKedaTriggers(scaler),
          false,
          reporter);
    }
    for (NetworkPolicy policy : bundle.policies()) {
      // Skip a NetworkPolicy with an empty selector, because it also applies to pods outside these
      // manifests, whose ports are unknown.
      if (!policy.selector().isEmpty()) {
        checkPolicyPorts(bundle, policy, reporter);
      }
    }
  }

  private static void checkServicePorts(ManifestModel bundle, Service service, Reporter reporter) {
    List<Workload> workloads =
        bundle.workloads().stream().filter(service::selects).toList();
    for (Service.Port port : service.ports()) {
      reportIfForwardedToController(bundle, service, port, reporter);
      if (!port.targetPort().isEmpty()
          && isPortClosedInAllPods(bundle, workloads, port.targetPort())) {
        Reporter.FindingBuilder report = report(
            service.object(),
            port.node().locationOf("targetPort"),
            service.object().quotedName(),
            port.targetPort(),
            workloads.get(0),
            "connections to port %s of the Service are refused".formatted(port.port()),
            reporter);
        report.impact(service.isExternal() ? Impact.NO_EXTERNAL_ACCESS : Impact.CANNOT_SERVE);
        if (MONITORING_PORT_NAME
            .matcher(service.name() + " " + port.node().textAt("name"))
            .find()) {
          report.markLatent(); // A wrong monitoring port does not affect Kafka clients, so mark the
          // finding as latent.
        }
      }
    }
  }

  /** Reports a Service that forwards a client listener's port to the controller listener. */
  private static void reportIfForwardedToController(
      ManifestModel bundle, Service service, Service.Port port, Reporter reporter) {
    for (KafkaNode node : bundle.firstNodePerWorkload()) {
      if (!node.isSelectedBy(service)) {
        continue;
      }

      Optional<NodeListener> reached = node.listenerAt(port);
      Optional<NodeListener> expected = node.listenerAt(port.port());
      if (reached.filter(NodeListener::isController).isPresent()
          && expected.filter(listener -> !listener.isController()).isPresent()) {
        reporter
            .at(
                service.object(),
                port.node().at("targetPort").location(),
                "port %s of %s forwards to the controller listener %s, instead of the listener %s, which uses port %s"
                    .formatted(
                        port.port(),
                        service.object().quotedName(),
                        reached.get().name(),
                        expected.get().name(),
                        port.port()))
            .consequence(
                "clients reach a controller and time out, because controllers do not serve clients")
            .help("set targetPort: " + port.port());
        return;
      }
    }
  }

  /**
   * Checks that a client's bootstrap servers point to client listeners with a matching security
   * protocol.
   */
  private static void checkBootstrapServers(
      ManifestModel bundle,
      K8sObject client,
      String namespace,
      List<BrokerAddress> addresses,
      boolean isPlain,
      Reporter reporter) {
    for (List<BrokerAddress> list : BrokerAddress.groupBySourceLocation(addresses)) {
      List<NodeListener> listeners = new ArrayList<>();
      List<KafkaNode> closed = new ArrayList<>();
      boolean isKnown = true;
      for (BrokerAddress address : list) {
        if (reportIfServiceLacksPort(client, namespace, address, reporter)) {
          return;
        }
        ResolvedHost host = bundle.dns().resolve(address.host(), namespace);
        findNodeWithClosedPort(bundle, host, address.port()).ifPresent(closed::add);
        List<NodeListener> own = address.findTargetListeners(bundle, host);
        isKnown &= !own.isEmpty() && address.use() != BrokerAddress.Usage.WAIT;
        listeners.addAll(own);
      }
      BrokerAddress first = list.get(0);
      String connects = client.quotedName() + " connects to the brokers at " + first.displayName();
      Reporter.FindingBuilder report = null;
      if (closed.size() == list.size()) {
        report = reporter
            .at(
                client,
                first.location(),
                connects + ", but Kafka listens on "
                    + OpenPorts.describeListenerPorts(closed.get(0)))
            .consequence("the client cannot connect to Kafka")
            .help(CLIENT_PORT_HELP);
      } else if (isKnown && listeners.stream().allMatch(NodeListener::isController)) {
        report = reporter
            .at(client, first.location(), connects + ", which is the controller listener")
            .consequence("controllers do not serve clients, so the client times out")
            .help(CLIENT_PORT_HELP);
      } else if (isKnown && isPlain && listeners.stream().allMatch(PortMismatch::isSecured)) {
        report = reporter
            .at(
                client,
                first.location(),
                "%s is not configured for %s, but the listener at %s requires that protocol"
                    .formatted(
                        client.quotedName(),
                        listeners.get(0).protocol().get(),
                        first.displayName()))
            .consequence("the client connects with PLAINTEXT, and the brokers close the connection")
            .help(
                "set security.protocol and the matching SSL or SASL settings in the client. Alternatively, connect to the port of a PLAINTEXT listener");
      }
      if (report != null) {
        report.affectsKafka();
        return;
      }
    }
  }

  /**
   * Returns one of the Kafka nodes that a host name resolves to, if none of them opens the port.
   * Applies only to names that resolve directly to pods.
   */
  private static Optional<KafkaNode> findNodeWithClosedPort(
      ManifestModel bundle, ResolvedHost host, int port) {
    Optional<KafkaNode> closed = Optional.empty();
    if (host.pod().isPresent() || host.service().filter(Service::isHeadless).isPresent()) {
      for (Workload workload : bundle.workloads()) {
        if (host.resolvesToServiceOrPod() && host.refersTo(workload)) {
          List<KafkaNode> nodes = bundle.nodesOf(workload);
          if (!OpenPorts.neverOpens(nodes, port)) {
            return Optional.empty();
          }
          closed = Optional.of(nodes.get(0));
        }
      }
    }
    return closed;
  }

  private static boolean isSecured(NodeListener listener) {
    return !listener.isController() && listener.isSecured();
  }

  /**
   * Reports a client that connects to a port that the brokers' Service does not have. Returns
   * whether a finding was reported.
   */
  private static boolean reportIfServiceLacksPort(
      K8sObject client, String namespace, BrokerAddress address, Reporter reporter) {
    ManifestModel bundle = reporter.bundle();
    ResolvedHost host = bundle.dns().resolve(address.host(), namespace);
    Optional<Service> service = host.mayExposePort(address.port())
            || bundle.firstNodePerWorkload().stream()
                .noneMatch(node -> host.refersTo(node.workload()))
        ? Optional.empty()
        : host.service();
    if (service.isPresent()) {
      reporter
          .at(
              client,
              address.location(),
              "%s connects to port %s of %s, but that Service offers only %s"
                  .formatted(
                      client.quotedName(),
                      address.port(),
                      service.get().object().quotedName(),
                      service.get().ports().stream()
                          .map(own -> Integer.toString(own.port()))
                          .collect(Collectors.joining(", "))))
          .consequence("the client cannot connect to Kafka")
          .affectsKafka()
          .help("use a port of the Service, or add the port to the Service")
          .related(service.get().object().location(), "the Service");
    }
    return service.isPresent();
  }

  private static void checkProbePorts(Workload workload, Container container, Reporter reporter) {
    for (Probe probe : Probe.findAllIn(container)) {
      for (String handler : PROBE_HANDLER_FIELDS) {
        if (probe.node().at(handler, "port") instanceof YamlScalar port
            && Ports.parsePort(port.text()) == 0
            && isPortName(port.text())
            && Ports.resolve(container, port.text()).isEmpty()) {
          report(
                  workload.object(),
                  port.location(),
                  probe.field(),
                  port.text(),
                  workload,
                  "the probe always fails, so the pod never becomes ready or the kubelet keeps restarting it",
                  reporter)
              .impact(ProbeOnWrongPort.impactOfFailingProbe(workload, probe.field()));
        }
      }
    }
  }

  private static void checkPolicyPorts(
      ManifestModel bundle, NetworkPolicy policy, Reporter reporter) {
    List<Workload> workloads =
        bundle.workloads().stream().filter(policy::covers).toList();
    for (YamlNode rule : policy.object().node().itemsAt("spec", "ingress")) {
      for (YamlNode port : rule.itemsAt("ports")) {
        String target = port.textAt("port");
        if (!target.isEmpty()
            && port.at("endPort") == null
            && isPortClosedInAllPods(bundle, workloads, target)) {
          report(
              policy.object(),
              port.at("port").location(),
              policy.object().quotedName(),
              target,
              workloads.get(0),
              "the policy blocks the clients that it should allow",
              reporter);
        }
      }
    }
  }

  /** Returns whether the given port is closed in all pods of the workloads. */
  private static boolean isPortClosedInAllPods(
      ManifestModel bundle, List<Workload> workloads, String target) {
    for (Workload workload : workloads) {
      boolean mayOpen = Ports.parsePort(target) == 0
          ? !isPortName(target) || Ports.resolve(workload, target).isPresent()
          : OpenPorts.mayOpen(bundle, workload, Ports.parsePort(target));
      if (mayOpen) {
        return false;
      }
    }
    return !workloads.isEmpty();
  }

  /**
   * Returns whether a string looks like a port name rather than a number. KK1004 reports invalid
   * names.
   */
  private static boolean isPortName(String text) {
    return text.chars().anyMatch(c -> c >= 'a' && c <= 'z');
  }

  private static Reporter.FindingBuilder report(
      K8sObject object,
      SourceLocation location,
      String subject,
      String target,
      Workload workload,
      String consequence,
      Reporter reporter) {
    return reporter
        .at(
            object,
            location,
            "%s uses the port %s, but no container of %s opens that port"
                .formatted(subject, target, workload.quotedName()))
        .consequence(consequence)
        .help("use a port that the container opens")
        .related(workload.podSpecLocation(), "the pods");
  }
}
