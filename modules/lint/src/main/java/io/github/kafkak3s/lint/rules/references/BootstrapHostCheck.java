package io.github.kafkak3s.lint.rules.references;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.PodIdentity;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks whether the bootstrap server hosts of clients resolve to brokers.
 *
 * @param bundle a bundle whose objects are all known
 * @param mayHaveMoreServices whether an operator may create additional Services
 */
record BootstrapHostCheck(ManifestModel bundle, boolean mayHaveMoreServices) {
  /** The default namespace of KEDA's operator, which connects to the brokers. */
  static final String KEDA_NAMESPACE = "keda";

  /** Matches a variable from which an application may take the port of its bootstrap server. */
  private static final Pattern KAFKA_PORT_VARIABLE =
      Pattern.compile("(?i).*(?:kafka|broker|bootstrap).*[._]port");

  /** Matches the variables of frameworks and tools that use Kafka's Java client. */
  private static final Pattern JAVA_CLIENT_VARIABLE = Pattern.compile(
      "(?:SPRING|QUARKUS|MP_MESSAGING|CONNECT|KSQL|SCHEMA_REGISTRY|KAFKA_CLUSTERS|KAFKA_REST)_.*BOOTSTRAP.*");

  private record Problem(Severity severity, String description, String help) {}

  /** A syntax error in a bootstrap servers value that Kafka's clients reject. */
  private enum SyntaxError {
    QUOTES(
        "[\"'].*",
        "quotes",
        "remove the quotes from the value. No shell strips them, so the client reads them as part of the address"),
    COMMENT(".*\\s#.*", "a comment", "move the comment to a line of its own"),
    SEPARATOR(
        ".*:[0-9]++(?:;|\\s++[^,]).*",
        "a separator other than a comma",
        "separate the servers with commas"),
    PATH("[^/]*:[0-9]++/.*", "a slash after the port", "remove everything after the port");

    private final Pattern pattern;
    private final String what;
    private final String help;

    SyntaxError(String pattern, String what, String help) {
      this.pattern = Pattern.compile(pattern);
      this.what = what;
      this.help = help;
    }
  }

  void check(Reporter reporter) {
    if (bundle.nodes().isEmpty()) {
      return;
    }
    for (Workload client : bundle.workloads()) {
      if (bundle.nodesOf(client).isEmpty() && client.podSpec().at("dnsConfig") == null) {
        List<BrokerAddress> addresses = BrokerAddress.findBootstrapServers(bundle, client);
        checkSchemaRegistry(client, reporter);
        checkPortIsSet(client, reporter);
        addresses.forEach(address -> checkSyntax(client, address, reporter));
        checkAddresses(
            client.object(),
            host -> bundle.dns().resolve(host, client),
            hasNoLocalBroker(client),
            addresses,
            reporter);
      }
    }
    for (K8sObject scaler : bundle.set().ofKind("ScaledObject")) {
      checkAddresses(
          scaler,
          host -> bundle.dns().resolve(host, KEDA_NAMESPACE),
          true,
          BrokerAddress.findInKedaTriggers(scaler),
          reporter);
    }
  }

  /**
   * Reports a bootstrap servers value that Kafka's clients cannot parse. The finding is only a
   * warning, because the application may clean up the value before using it.
   */
  private void checkSyntax(Workload client, BrokerAddress address, Reporter reporter) {
    Stream.of(SyntaxError.values())
        .filter(each ->
            each.pattern.matcher(address.literal()).matches() && isBrokerPort(address.port()))
        .findFirst()
        .ifPresent(mistake -> reporter
            .at(
                client.object(),
                address.location(),
                "the bootstrap servers of %s contain %s"
                    .formatted(client.quotedName(), mistake.what))
            .severity(WARNING)
            .consequence(
                "the client cannot connect. The Java client exits with \"Invalid url in bootstrap.servers\"")
            .affectsKafka()
            .help(mistake.help));
  }

  /**
   * Reports a bootstrap server that names the brokers but has no port. Kafka's Java client rejects
   * it. Other clients, such as librdkafka, assume port 9092, so they get only a warning.
   */
  private void checkPortIsSet(Workload client, Reporter reporter) {
    List<String> variables = client.allContainers().stream()
        .flatMap(container -> container.env().stream())
        .map(Container.EnvEntry::name)
        .toList();
    if (variables.stream().anyMatch(KAFKA_PORT_VARIABLE.asMatchPredicate())) {
      return;
    }
    for (BrokerAddress address : BrokerAddress.findServersWithoutPort(bundle, client)) {
      ResolvedHost host = bundle.dns().resolve(address.host(), client);
      Optional<KafkaNode> broker = bundle.firstNodePerWorkload().stream()
          .filter(node -> host.resolvesToServiceOrPod() && host.refersTo(node.workload()))
          .findFirst();
      if (broker.isPresent()) {
        boolean isJava = variables.stream().anyMatch(JAVA_CLIENT_VARIABLE.asMatchPredicate())
            || client.allContainers().stream()
                .anyMatch(each -> each.image().kafkaImageFamily().hasKnownEntrypoint()
                    && each.commandLine().contains(address.node()));
        reporter
            .at(
                client.object(),
                address.location(),
                "the bootstrap server %s of %s has no port"
                    .formatted(address.host(), client.quotedName()))
            .severity(isJava && address.use() == BrokerAddress.Usage.DIRECT ? ERROR : WARNING)
            .impact(Impact.CANNOT_SERVE)
            .consequence("the Java client exits with \"Invalid url in bootstrap.servers\"")
            .affectsKafka()
            .help("add the port, as in %s:%s"
                .formatted(address.host(), clientPort(host, broker.get())));
        return;
      }
    }
  }

  /** Returns the first port of a host that leads to a listener for clients. */
  private static String clientPort(ResolvedHost host, KafkaNode broker) {
    return host.service().stream()
        .flatMap(service -> service.ports().stream())
        .filter(
            port -> broker.listenerAt(port).filter(each -> !each.isController()).isPresent())
        .map(port -> Integer.toString(port.port()))
        .findFirst()
        .orElse("<port>");
  }

  /**
   * Reports a Schema Registry that has no usable bootstrap server. Schema Registry ignores every
   * server whose URL scheme differs from the configured security protocol.
   */
  private void checkSchemaRegistry(Workload client, Reporter reporter) {
    if (client.containers().size() != 1
        || !client.containers().get(0).image().repository().endsWith("cp-schema-registry")) {
      return;
    }
    List<BrokerAddress> servers = BrokerAddress.findBootstrapServers(bundle, client).stream()
        .filter(each -> each.use() != BrokerAddress.Usage.WAIT)
        .toList();
    if (!servers.isEmpty()
        && servers.stream()
            .noneMatch(each -> each.scheme().matches("|PLAINTEXT|SSL|SASL_PLAINTEXT|SASL_SSL"))) {
      BrokerAddress first = servers.get(0);
      reporter
          .at(
              client.object(),
              first.location(),
              "%s connects to the brokers at %s://%s, but %2$s is not a security protocol of Kafka"
                  .formatted(client.object().quotedName(), first.scheme(), first.displayName()))
          .consequence(
              "Schema Registry ignores the entry and exits with \"No supported Kafka endpoints are configured\"")
          .affectsKafka()
          .help("remove " + first.scheme() + "://");
    }
  }

  private void checkAddresses(
      K8sObject client,
      Function<String, ResolvedHost> dns,
      boolean isAlone,
      List<BrokerAddress> addresses,
      Reporter reporter) {
    boolean isServed = addresses.stream()
        .anyMatch(address -> switch (dns.apply(address.host()).kind()) {
          case SERVICE, POD -> true;
          default -> false;
        });
    for (List<BrokerAddress> list : BrokerAddress.groupBySourceLocation(addresses)) {
      List<Problem> faults = list.stream()
          .flatMap(address ->
              findAddressProblem(client, dns.apply(address.host()), isAlone, address.port())
                  .stream())
          .toList();
      BrokerAddress first = list.get(0);
      // A client needs only one working bootstrap address, so report the list only if every address
      // in it is invalid.
      if (faults.size() == list.size()
          && !(isServed
              && (first.use() == BrokerAddress.Usage.CONFIG_MAP
                  || faults.get(0).severity() == WARNING))) {
        reporter
            .at(
                client,
                first.location(),
                "%s connects to the brokers at %s, but %s"
                    .formatted(
                        client.quotedName(), first.displayName(), faults.get(0).description()))
            .severity(faults.get(0).severity())
            .consequence("the client cannot connect to Kafka")
            .affectsKafka()
            .help(faults.get(0).help());
        return;
      }
    }
  }

  private Optional<Problem> findAddressProblem(
      K8sObject client, ResolvedHost host, boolean isAlone, int port) {
    if (host.kind() == ResolvedHost.Kind.LOOPBACK) {
      return isAlone && isBrokerPort(port)
          ? Optional.of(new Problem(
              ERROR,
              client.hasKind("ScaledObject")
                  ? "KEDA's operator makes the connection, and no broker runs in its pod"
                  : "no broker runs in the client's own pod",
              "use the brokers' Service as the bootstrap address"))
          : Optional.empty();
    }
    if (host.kind() == ResolvedHost.Kind.MALFORMED && isBrokerPort(port)) {
      return Optional.of(new Problem(
          ERROR, ResolvedHost.CLUSTER_NAME_FORM, "use <service>.<namespace>.svc as the host"));
    }
    if (mayHaveMoreServices) {
      return Optional.empty();
    }
    return switch (host.kind()) {
      case OTHER_NAMESPACE ->
        bundle.firstNodePerWorkload().stream().anyMatch(node -> host.refersTo(node.workload()))
            ? Optional.of(wrongNamespaceProblem(client, host))
            : findMissingServiceProblem(host, port);
      case BARE_POD ->
        Optional.of(
            new Problem(
                ERROR,
                "that host is a bare pod name, which does not resolve",
                "use the brokers' Service as the host, or a name of the form <pod>.<headless service>"));
      case UNKNOWN_LABEL, NO_SERVICE -> findMissingServiceProblem(host, port);
      default -> Optional.empty();
    };
  }

  private Problem wrongNamespaceProblem(K8sObject client, ResolvedHost host) {
    boolean isShort = host.namespace()
        .equals(client.hasKind("ScaledObject") ? KEDA_NAMESPACE : client.namespace());
    String own = host.pod()
        .map(PodIdentity::namespace)
        .orElseGet(() -> host.service().orElseThrow().object().namespace());
    return new Problem(
        isShort && !client.hasKind("ScaledObject") ? ERROR : WARNING,
        client.hasKind("ScaledObject") && isShort
            ? "KEDA looks for the Service in its own namespace instead of " + Texts.quote(own)
            : "the Service is in the namespace \"%s\", not in \"%s\""
                .formatted(own, host.namespace()),
        "add the Service's namespace to the host, as in %s.%s.svc"
            .formatted(
                host.pod()
                    .map(pod -> pod.workload().podName(pod.index()) + "."
                        + pod.workload().subdomain())
                    .orElseGet(() -> host.service().orElseThrow().name()),
                own));
  }

  private Optional<Problem> findMissingServiceProblem(ResolvedHost host, int port) {
    boolean isHere = host.host().indexOf('.') < 0
        || bundle.firstNodePerWorkload().stream()
            .anyMatch(node -> node.namespace().equals(host.namespace()));
    return isHere && isBrokerPort(port)
        ? Optional.of(new Problem(
            WARNING,
            "the manifests define no Service named " + host.host().split("\\.")[0],
            "correct the host name, or make sure that the Service is created elsewhere"))
        : Optional.empty();
  }

  /**
   * Returns whether Kafka uses the given port. The port distinguishes Kafka from MQTT and Celery
   * brokers, whose settings have similar names.
   */
  private boolean isBrokerPort(int port) {
    return bundle.firstNodePerWorkload().stream()
        .anyMatch(node -> node.listenerAt(port).isPresent()
            || bundle.servicesOf(node.workload()).stream()
                .flatMap(service -> service.ports().stream())
                .anyMatch(each -> each.port() == port));
  }

  /**
   * Returns whether it is certain that no broker or proxy listens on localhost in the client's
   * pods.
   */
  private boolean hasNoLocalBroker(Workload client) {
    boolean hasSidecar = client.initContainers().stream().anyMatch(Container::isSidecar);
    if (client.containers().size() != 1 || client.isOnHostNetwork() || hasSidecar) {
      return false;
    }
    Container only = client.containers().get(0);
    for (YamlNode port : only.node().itemsAt("ports")) {
      if (isBrokerPort(Ports.parsePort(port.textAt("containerPort")))) {
        return false;
      }
    }
    // A Kafka image does not run a broker if its command starts a different program.
    return !only.image().kafkaImageFamily().hasKnownEntrypoint()
        || !only.commandWords("command").isEmpty()
            && only.commandLine().stream()
                .noneMatch(word ->
                    word.text().contains("server-start") || word.text().contains("docker/run"));
  }
}
