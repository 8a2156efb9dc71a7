package io.github.kafkak3s.lint.rules.network;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.ListenerAddress;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Placeholder;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.rules.quorum.EmptyPodField;
import io.github.kafkak3s.manifests.ExternalAccess;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.Route;
import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.manifests.objects.Service;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.List;
import java.util.Optional;

/** KK5002: reports advertised hosts that clients or other brokers cannot resolve or connect to. */
public final class UnresolvableAdvertisedHost implements LintRule {
  private static final String WILDCARD_ADDRESS = "0.0.0.0";
  private static final String EXIT_CONSEQUENCE =
      "Kafka exits at startup, because advertised.listeners cannot use the nonroutable meta-address "
          + WILDCARD_ADDRESS;

  /**
   * Matches a placeholder host in brackets (which Kafka strips) or in capitals, such as
   * {@code [node-ip]} or {@code NODE-IP}.
   */
  private static final String PLACEHOLDER_HOST = "\\[[A-Za-z-]+]|[A-Z-]+-(?:IP|ADDRESS|HOSTNAME)";

  /**
   * A problem with an advertised host.
   *
   * @param text the clause that follows the host in the message
   * @param workload the Kafka workload that the clause names, or null
   */
  private record Problem(Severity severity, String text, K8sObject workload) {
    static Optional<Problem> error(String text) {
      return Optional.of(new Problem(ERROR, text, null));
    }

    static Optional<Problem> warning(String text) {
      return Optional.of(new Problem(WARNING, text, null));
    }
  }

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (KafkaNode node : bundle.firstNodePerWorkload()) {
      Optional<String> needed = PodDns.findHostRequiringClusterDns(bundle, node);
      PodDns.findFieldBypassingClusterDns(node)
          .filter(field -> needed.isPresent())
          .ifPresent(field -> reporter
              .at(
                  node.workload().object(),
                  field.location(),
                  "the pods of %s use the DNS of their node, which cannot resolve %s"
                      .formatted(node.workload().quotedName(), needed.get()))
              .impact(Impact.CANNOT_RUN)
              .consequence(
                  bundle.nodes().size() > 1
                      ? "the pods cannot resolve each other's names, so no quorum forms"
                      : "the broker cannot resolve its own controller's name, and exits after a "
                          + "minute")
              .help(
                  node.workload().isOnHostNetwork()
                      ? "set dnsPolicy: ClusterFirstWithHostNet"
                      : "remove dnsPolicy"));
    }
    for (KafkaNode node : bundle.nodes()) {
      for (NodeListener listener : node.listeners()) {
        checkBindAddress(bundle, node, listener, reporter);
        checkImplicitAdvertisedHost(bundle, node, listener, reporter);
        String host = advertisedHost(node, listener);
        Optional<Problem> problem = findHostProblem(bundle, node, listener, host);
        if (problem.isPresent()) {
          reporter
              .at(
                  problem.get().workload(),
                  node.advertisedListenersLocation(),
                  "the listener %s of %s is advertised as \"%s\", %s"
                      .formatted(
                          listener.name(), node.podName(), host, problem.get().text()))
              .host(host)
              .impact(
                  host.equals(WILDCARD_ADDRESS)
                      ? Impact.CANNOT_RUN
                      : impactOf(bundle, node, listener))
              .severity(problem.get().severity())
              .consequence(
                  host.equals(WILDCARD_ADDRESS)
                      ? EXIT_CONSEQUENCE
                      : hasPeers(bundle, node) && node.mayBeInterNodeListener(listener)
                          ? "every probe passes, but other brokers and clients cannot connect. The ISR shrinks to one replica, and writes with acks=all fail"
                          : "every probe passes, but clients cannot connect after the bootstrap "
                              + "request")
              .help(helpText(bundle, node, listener));
        } else if (!host.isEmpty()) {
          checkClientsInOtherNamespaces(bundle, node, listener, reporter);
        }
      }
    }
  }

  /** Reports an advertised host that resolves only in the broker's own namespace. */
  private static void checkClientsInOtherNamespaces(
      ManifestModel bundle, KafkaNode node, NodeListener listener, Reporter reporter) {
    String host = advertisedHost(node, listener);
    if (node.namespace().isEmpty()
        || !bundle.dns().resolve(host, node.namespace()).resolvesToServiceOrPod()) {
      return;
    }
    bundle.workloads().stream()
        .filter(
            client -> !K8sObject.mayBeSameNamespace(client.object().namespace(), node.namespace()))
        .filter(client -> client.podSpec().at("dnsConfig", "searches") == null)
        .filter(client ->
            bundle.dns().resolve(host, client).kind() == ResolvedHost.Kind.OTHER_NAMESPACE)
        .filter(client -> connectsTo(bundle, client, node, listener))
        .findFirst()
        .ifPresent(client -> reporter
            .at(
                node.advertisedListenersLocation(),
                "the listener %s of %s is advertised as \"%s\", which does not resolve for %s in the namespace \"%s\""
                    .formatted(
                        listener.name(),
                        node.podName(),
                        host,
                        client.quotedName(),
                        client.object().namespace()))
            .host(host)
            .consequence("the client cannot connect after the bootstrap request")
            .help("add the namespace to the advertised host, as in %s.%s.svc"
                .formatted(host, node.namespace())));
  }

  private static void checkBindAddress(
      ManifestModel bundle, KafkaNode node, NodeListener listener, Reporter reporter) {
    if (isUnreachableFromOtherPods(node, listener)) {
      reportBindAddress(node, listener, " only", reporter)
          .consequence("other pods and the kubelet's probes cannot connect to this listener")
          .impact(listener.isController() ? Impact.CANNOT_RUN : impactOf(bundle, node, listener));
    } else if (isServiceAddress(bundle, node, listener.bindAddress().host())) {
      reportBindAddress(node, listener, ", but that is the address of the Service", reporter)
          .consequence(
              "Kafka exits with \"Cannot assign requested address\", because a pod cannot listen on the address of a Service")
          .impact(Impact.CANNOT_RUN);
    } else if (isRejectedWildcard(node, listener)) {
      reportBindAddress(
              node,
              listener,
              ", and Kafka 3.9.0 also advertises that address (a bug that is fixed in 3.9.1)",
              reporter)
          .consequence(EXIT_CONSEQUENCE)
          .impact(Impact.CANNOT_RUN);
    }
  }

  /** Returns whether other brokers may connect to a Kafka node. */
  static boolean hasPeers(ManifestModel bundle, KafkaNode node) {
    return node.workload().replicas() > 1
        || bundle
            .clusterOf(node)
            .filter(cluster -> cluster.brokers().size() > 1)
            .isPresent();
  }

  private static Impact impactOf(ManifestModel bundle, KafkaNode node, NodeListener listener) {
    return hasPeers(bundle, node) && node.isInterBrokerListener(listener)
        ? Impact.CANNOT_REPLICATE
        : !node.mayBeInterNodeListener(listener) && isExposedExternally(bundle, node, listener)
            ? Impact.NO_EXTERNAL_ACCESS
            : Impact.CANNOT_SERVE;
  }

  private static boolean isRejectedWildcard(KafkaNode node, NodeListener listener) {
    return listener.isController()
        && node.isController()
        && listener.bindAddress().host().equals(WILDCARD_ADDRESS)
        && listener.advertisedAddress().isEmpty()
        && node.declaredConfig().isComplete()
        && node.rejectsWildcardControllerListener();
  }

  /**
   * Returns whether a listener for other pods binds to a loopback address, and no other container
   * of the pod can forward connections.
   */
  private static boolean isUnreachableFromOtherPods(KafkaNode node, NodeListener listener) {
    boolean isForOthers = listener.isController()
        ? node.isController() && node.workload().replicas() > 1
        : listener.advertisedAddress().isPresent() && !listener.isAdvertisedAsLocalhost();
    return isForOthers
        && HostSyntax.isLoopback(listener.bindAddress().host())
        && node.workload().containers().size() == 1;
  }

  /**
   * Checks a listener that has no advertised host. Without {@code advertised.listeners}, Kafka
   * advertises the bind addresses.
   */
  private static void checkImplicitAdvertisedHost(
      ManifestModel bundle, KafkaNode node, NodeListener listener, Reporter reporter) {
    boolean isUnset = node.declaredConfig().isDefinitelyUnset("advertised.listeners")
        && node.declaredConfig()
            .findExplicitOrImageDefault("advertised.listeners")
            .isEmpty();
    boolean isAny = isUnset && listener.bindAddress().host().equals(WILDCARD_ADDRESS);
    boolean isNameless =
        (isUnset || node.declaredConfig().findExplicit("advertised.listeners").isPresent())
            && node.advertisesPodHostName(listener)
            && lacksDnsName(node.workload());
    if (listener.isController() || !node.isBroker() || !isAny && !isNameless) {
      return;
    }
    reporter
        .at(
            node.advertisedListenersLocation(),
            "advertised.listeners %s, so the listener %s is advertised as %s"
                .formatted(
                    isUnset ? "is not set" : "has no host",
                    listener.name(),
                    isAny ? WILDCARD_ADDRESS : "the name of the pod"))
        .impact(isAny ? Impact.CANNOT_RUN : impactOf(bundle, node, listener))
        .consequence(
            isAny
                ? EXIT_CONSEQUENCE
                : "clients fail with UnknownHostException after the bootstrap request, because only pods of a StatefulSet have DNS names")
        .help(helpText(bundle, node, listener));
  }

  /**
   * Returns whether a pod's host name has no DNS record, so that only the pod itself can resolve
   * it.
   */
  private static boolean lacksDnsName(Workload workload) {
    YamlMap pod = workload.podSpec();
    return !workload.object().hasKind("StatefulSet")
        && pod.textAt("subdomain").isEmpty()
        && pod.textAt("hostname").isEmpty()
        && !workload.isOnHostNetwork();
  }

  /** Returns the name and port of a Service that routes to a listener. */
  private static Optional<String> serviceAddress(
      ManifestModel bundle, KafkaNode node, NodeListener listener) {
    for (Service service : bundle.services()) {
      for (Service.Port port : service.ports()) {
        if (node.isSelectedBy(service) && node.listenerAt(port).equals(Optional.of(listener))) {
          return Optional.of(service.name() + ":" + port.port());
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether a listener is exposed to external clients. KK5017 checks the advertised names
   * of such listeners.
   */
  private static boolean isExposedExternally(
      ManifestModel bundle, KafkaNode node, NodeListener listener) {
    return ExternalAccessMismatch.findClientAccesses(bundle, Route.findAll(bundle), node).stream()
        .anyMatch(access -> access.listener().equals(listener));
  }

  /**
   * Returns help text that recommends an address to advertise. A Service name works only if the
   * Service selects a single broker.
   */
  private static String helpText(ManifestModel bundle, KafkaNode node, NodeListener listener) {
    Optional<String> wrongField = node.declaredConfig()
        .findExplicit("advertised.listeners")
        .filter(setting -> advertisedHost(node, listener).startsWith("."))
        .flatMap(setting -> EmptyPodField.findHelp(node, setting));
    if (wrongField.isPresent()) {
      return wrongField.get();
    }
    boolean hasNames = !node.workload().subdomain().isEmpty()
        && (node.workload().object().hasKind("StatefulSet")
            || node.pod().hostName().isPresent());
    if (!node.mayBeInterNodeListener(listener) && isExposedExternally(bundle, node, listener)) {
      return ExternalAccessMismatch.advertiseHelp(bundle, listener.name());
    }
    return bundle.nodes().size() == 1 || !hasNames
        ? "advertise the name and port of a Service that selects the pod"
            + serviceAddress(bundle, node, listener)
                .map(address -> ", such as " + address)
                .orElse("")
        : "advertise the pod's full DNS name and the listener's port, as in "
            + bundle.dns().fullName(node.pod()) + ":" + listener.bindAddress().port();
  }

  /**
   * Returns whether a listener's bind host resolves to the cluster IP of a Service instead of the
   * pod's IP.
   */
  private static boolean isServiceAddress(ManifestModel bundle, KafkaNode node, String host) {
    ResolvedHost target = bundle.dns().resolve(host, node.pod());
    return target.kind() == ResolvedHost.Kind.SERVICE && !target.service().get().isHeadless();
  }

  private static Reporter.FindingBuilder reportBindAddress(
      KafkaNode node, NodeListener listener, String problem, Reporter reporter) {
    return reporter
        .at(
            node.declaredConfig().findOrDefault("listeners").orElseThrow().keyLocation(),
            "the listener %s of %s binds to %s%s"
                .formatted(
                    listener.name(), node.podName(), listener.bindAddress().host(), problem))
        .help("remove the host from the listener, as in %s://:%s"
            .formatted(listener.name(), listener.bindAddress().port()));
  }

  /**
   * Returns the advertised host of a listener, or an empty string if it is not advertised or not
   * used. In a static quorum, controllers are reached through {@code controller.quorum.voters}
   * instead.
   */
  private static String advertisedHost(KafkaNode node, NodeListener listener) {
    String host = listener.advertisedAddress().map(ListenerAddress::host).orElse("");
    boolean isAsked = !listener.isController()
        || node.declaredConfig().findExplicit("controller.quorum.voters").isEmpty();
    return isAsked || host.equals(WILDCARD_ADDRESS) ? host : "";
  }

  private static Optional<Problem> findHostProblem(
      ManifestModel bundle, KafkaNode node, NodeListener listener, String host) {
    if (host.isEmpty()) {
      return Optional.empty();
    }
    ResolvedHost target = bundle.dns().resolve(host, node.namespace());
    if (isPlaceholder(host)
        || target.kind() == ResolvedHost.Kind.UNKNOWN_LABEL
            && node.rawAdvertisedHost(listener).matches(PLACEHOLDER_HOST)) {
      return Problem.error("which is a placeholder, not a host name");
    }
    int port = listener.advertisedAddress().orElseThrow().port();
    boolean isOwn = target.pod().filter(node.pod()::equals).isPresent();
    return switch (target.kind()) {
      case WILDCARD -> Problem.error("which is not an address that clients can connect to");
      case LOOPBACK -> findLoopbackProblem(bundle, node, listener);
      case POD ->
        isOwn
                && isAdvertisedPortClosed(node, listener)
                && !isExposedExternally(bundle, node, listener)
            ? Problem.error("but it listens on port %s instead of the advertised port %s"
                .formatted(listener.bindAddress().port(), port))
            : Optional.empty();
      case BARE_POD -> Problem.error("which resolves only inside that pod");
      case MALFORMED -> Problem.error("but " + ResolvedHost.CLUSTER_NAME_FORM);
      case BELOW_OTHER_SERVICE, NO_SERVICE ->
        target.pod().isEmpty()
            ? Problem.error("but there is no Service " + Texts.quote(host.split("\\.")[0]))
            : !isOwn || node.workload().subdomain().isEmpty()
                ? Optional.empty()
                : Problem.error("which does not resolve, because the pod's serviceName is "
                    + node.workload().subdomain());
      case NO_SUCH_POD ->
        Optional.of(new Problem(
            ERROR,
            "but %s has no such pod".formatted(node.workload().quotedName()),
            node.workload().object()));
      case SERVICE ->
        target.mayExposePort(port) || isExposedExternally(bundle, node, listener)
            ? Optional.empty()
            : Problem.error("but the Service \"%s\" does not serve port %s"
                .formatted(target.service().get().name(), port));
      case OTHER_NAMESPACE -> findNamespaceProblem(node, target);
      case UNKNOWN_LABEL, OUTSIDE -> findUnknownHostProblem(bundle, node, listener, host);
      default -> Optional.empty();
    };
  }

  private static Optional<Problem> findNamespaceProblem(KafkaNode node, ResolvedHost target) {
    if (target.pod().isPresent()) {
      return Problem.error(
          "but the pod is in namespace " + Texts.quote(target.pod().get().namespace()));
    }
    // Report only a warning, because a Service that is defined outside these manifests may provide
    // the host name.
    return target.refersTo(node.workload())
        ? Problem.warning("but the Service \"%s\" is only in namespace \"%s\""
            .formatted(target.service().get().name(), node.namespace()))
        : Optional.empty();
  }

  /**
   * Returns whether a host looks like a placeholder. Valid host names contain no underscores (RFC
   * 952 and 1123).
   */
  private static boolean isPlaceholder(String host) {
    return host.indexOf('_') >= 0 || Placeholder.isPlaceholder(host.replace('.', '-'));
  }

  private static Optional<Problem> findLoopbackProblem(
      ManifestModel bundle, KafkaNode node, NodeListener listener) {
    boolean isServed = serviceAddress(bundle, node, listener).isPresent();
    // Check whether several brokers advertise the same address, because localhost can work for a
    // client listener if each pod has its own forwarded port.
    boolean isShared = hasPeers(bundle, node)
        && !hasExternalAccess(bundle, node, listener)
        && bundle.clusterOf(node).orElseThrow().brokers().stream()
            .filter(other -> !other.equals(node))
            .flatMap(other -> other.listeners().stream())
            .anyMatch(other -> other.advertisedAddress().equals(listener.advertisedAddress()));
    if (hasPeers(bundle, node) && node.mayBeInterNodeListener(listener) || isShared && isServed) {
      return Problem.error("so each client connects to itself instead of the broker");
    }
    Optional<Workload> client = findClientWorkload(bundle, node, listener);
    if (client.isPresent()) {
      return Problem.error("so %s connects to itself instead of the broker"
          .formatted(client.get().quotedName()));
    }
    if (isShared) {
      return Problem.warning("so only clients in the same pod can connect");
    }
    return isServed && !isExposedExternally(bundle, node, listener)
        ? Problem.warning("so only clients that use kubectl port-forward can connect")
        : Optional.empty();
  }

  /**
   * Returns the problem, if any, with an advertised host name that the manifests do not define. If
   * the listener has no external access, such a name cannot refer to a host on the local network.
   * It is often a leftover Docker container name.
   */
  private static Optional<Problem> findUnknownHostProblem(
      ManifestModel bundle, KafkaNode node, NodeListener listener, String host) {
    String service = node.workload().subdomain();
    if (!bundle.set().hasAllObjectsOfKind("Service") || hasExternalAccess(bundle, node, listener)) {
      return Optional.empty();
    }
    if (host.indexOf('.') >= 0) {
      return !service.isEmpty()
              && host.startsWith(node.podName() + ".")
              && host.indexOf('.') == host.lastIndexOf('.')
          ? Problem.error("which does not resolve, because the pod's serviceName is " + service)
          : Optional.empty();
    }
    Optional<Workload> client = findClientWorkload(bundle, node, listener)
        .filter(each -> bundle.dns().resolve(host, each).kind() != ResolvedHost.Kind.HOSTS_FILE);
    if (client.isPresent()) {
      return Problem.error("but there is no Service \"%s\", and %s connects to that listener"
          .formatted(host, client.get().object().quotedName()));
    }
    return listener.advertisedAddress().orElseThrow().port()
                == listener.bindAddress().port()
            && bundle.dns().resolve(host, node.workload()).kind() != ResolvedHost.Kind.HOSTS_FILE
        ? Problem.error("but there is no Service " + Texts.quote(host))
        : Optional.empty();
  }

  /** Returns whether a listener is reachable from outside the Kubernetes cluster in any way. */
  private static boolean hasExternalAccess(
      ManifestModel bundle, KafkaNode node, NodeListener listener) {
    return ExternalAccess.findPathsTo(bundle, Route.findAll(bundle), node).stream()
        .anyMatch(access -> access.listener().equals(listener));
  }

  /** Returns a workload of the bundle that connects to a listener. */
  private static Optional<Workload> findClientWorkload(
      ManifestModel bundle, KafkaNode node, NodeListener listener) {
    return bundle.workloads().stream()
        .filter(workload -> connectsTo(bundle, workload, node, listener))
        .findFirst();
  }

  private static boolean connectsTo(
      ManifestModel bundle, Workload workload, KafkaNode node, NodeListener listener) {
    return bundle.nodesOf(workload).isEmpty()
        && BootstrapConnection.findAll(bundle, workload).stream()
            .anyMatch(use -> use.target().equals(node.workload())
                && use.port() == listener.bindAddress().port());
  }

  /** Returns whether nothing in the pod listens on the advertised port. */
  private static boolean isAdvertisedPortClosed(KafkaNode node, NodeListener listener) {
    int port = listener.advertisedAddress().orElseThrow().port();
    for (NodeListener other : node.listeners()) {
      if (other.bindAddress().port() == port && other.protocol().equals(listener.protocol())) {
        return false;
      }
    }
    for (Container container : node.workload().containers()) {
      List<YamlNode> ports = container.node().itemsAt("ports");
      if (ports.isEmpty() && !container.equals(node.container())) {
        return false;
      }
      for (YamlNode each : ports) {
        if (Ports.parsePort(each.textAt("containerPort")) == port) {
          return false;
        }
      }
    }
    return listener.bindAddress().port() != 0;
  }
}
