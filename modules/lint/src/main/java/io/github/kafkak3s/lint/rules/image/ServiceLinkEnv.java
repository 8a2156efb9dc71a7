package io.github.kafkak3s.lint.rules.image;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Service;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * KK4011: reports Service link variables that Kubernetes injects and the image turns into Kafka
 * properties.
 */
public final class ServiceLinkEnv implements LintRule {
  private static final String SERVICE_LINKS_FIELD = "enableServiceLinks";
  private static final String KAFKA_SERVICE_NAME = "kafka";
  private static final String PORT_VARIABLE_SUFFIX = "_PORT";

  /**
   * The wurstmeister image. It passes the injected KAFKA_PORT variable on to Kafka 2.8, which then
   * exits (wurstmeister/kafka-docker#122).
   */
  private static final String WURSTMEISTER = "wurstmeister/kafka";

  /**
   * Maps a Service name to the image that fails to start if such a Service exists. Kubernetes
   * injects a port variable for the Service, and the image rejects that variable as deprecated. See
   * the {@code configure} scripts of the Confluent images.
   */
  private static final Map<String, String> FAILING_IMAGE_BY_SERVICE = Map.of(
      "schema-registry",
      "confluentinc/cp-schema-registry",
      "kafka-rest",
      "confluentinc/cp-kafka-rest",
      KAFKA_SERVICE_NAME,
      WURSTMEISTER);

  /** The variable that makes newer tags of cp-kafka-rest ignore the injected port variable. */
  private static final String REST_LISTENERS = "KAFKA_REST_LISTENERS";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (KafkaNode node : bundle.firstNodePerWorkload()) {
      if (!node.image().mapsAllKafkaVariables()
          || !node.isStartedByImageEntrypoint()
          || node.workload().podSpec().textAt(SERVICE_LINKS_FIELD).equals("false")) {
        continue;
      }
      for (Service service : bundle.services()) {
        List<String> left = receivesKafkaPrefixedVariables(node, service)
            ? injectedVariables(node, service)
            : List.of();
        if (!left.isEmpty()) {
          report(reporter, node, service, left);
        }
      }
    }
    for (Workload workload : bundle.workloads()) {
      if (!workload.podSpec().textAt(SERVICE_LINKS_FIELD).equals("false")) {
        bundle
            .services()
            .forEach(service -> checkInjectedPortVariable(workload, service, reporter));
      }
    }
  }

  /**
   * Reports a workload, such as Schema Registry, whose image rejects the port variable that
   * Kubernetes injects for a Service.
   */
  private static void checkInjectedPortVariable(
      Workload workload, Service service, Reporter reporter) {
    String image = FAILING_IMAGE_BY_SERVICE.get(service.name());
    String variable = variablePrefixOf(service) + PORT_VARIABLE_SUFFIX;
    if (image != null
        && receivesServiceVariables(workload.object(), service)
        && workload.containers().stream()
            .anyMatch(each -> rejectsInjectedVariable(each, image, variable))) {
      reporter
          .at(
              workload.object(),
              workload.locationOfPodSpecField(SERVICE_LINKS_FIELD),
              "because of the Service \"%s\", Kubernetes injects %s into the pods of %s, and the image rejects that variable"
                  .formatted(service.name(), variable, workload.object().quotedName()))
          .consequence(
              image.equals(WURSTMEISTER)
                  ? "Kafka exits with \"Invalid value tcp://… for configuration port\""
                  : "the container exits with \"PORT is deprecated\"")
          .affectsKafka()
          .help("set enableServiceLinks: false in the pod template")
          .related(service.object().location(), "the Service that causes the variable");
    }
  }

  /**
   * Returns whether a container runs the entrypoint of the given image and does not override the
   * injected variable.
   */
  private static boolean rejectsInjectedVariable(
      Container container, String image, String variable) {
    return container.image().shortRepository().equals(image)
        && container.commandLine().isEmpty()
        && container.env().stream()
            .noneMatch(
                entry -> entry.name().equals(variable) || entry.name().equals(REST_LISTENERS));
  }

  /** Returns the prefix of the environment variables that Kubernetes injects for a Service. */
  private static String variablePrefixOf(Service service) {
    return service.name().toUpperCase(Locale.ROOT).replace('-', '_');
  }

  private static boolean receivesKafkaPrefixedVariables(KafkaNode node, Service service) {
    return (service.name().equals(KAFKA_SERVICE_NAME)
            || service.name().startsWith(KAFKA_SERVICE_NAME + "-"))
        && receivesServiceVariables(node.workload().object(), service);
  }

  /**
   * Returns whether Kubernetes injects a Service's variables into the given pods. It does so only
   * if the Service has a cluster IP and is in the pods' namespace.
   */
  private static boolean receivesServiceVariables(K8sObject pods, Service service) {
    return !service.isHeadless()
        && !service.type().equals("ExternalName")
        && K8sObject.mayBeSameNamespace(service.object().namespace(), pods.namespace());
  }

  /**
   * Returns the environment variables that Kubernetes sets for a Service and that no script unsets.
   * See "Environment variables" on the Kubernetes page "Service", and the kubelet's
   * {@code envvars.go}.
   */
  private static List<String> injectedVariables(KafkaNode node, Service service) {
    String prefix = variablePrefixOf(service);
    List<String> all = new ArrayList<>(
        List.of(prefix + PORT_VARIABLE_SUFFIX, prefix + "_SERVICE_HOST", prefix + "_SERVICE_PORT"));
    for (Service.Port port : service.ports()) {
      if (!port.name().isEmpty()) {
        String name = port.name().toUpperCase(Locale.ROOT).replace('-', '_');
        all.add(prefix + "_SERVICE_PORT_" + name);
      }
      String protocol = port.node().textAt("protocol");
      String link = prefix + "_PORT_" + port.port() + "_" + (protocol.isEmpty() ? "TCP" : protocol);
      all.addAll(List.of(link, link + "_PROTO", link + "_PORT", link + "_ADDR"));
    }
    // A variable that the pod defines overrides the injected Service variable, even if its value is
    // empty.
    all.removeIf(name ->
        node.environment().isUnsetByScript(name) || node.environment().get(name).isPresent());
    return all;
  }

  private static void report(
      Reporter reporter, KafkaNode node, Service service, List<String> injectedNames) {
    boolean stops = preventsStart(node, service, injectedNames);
    String names = injectedNames.get(0)
        + (injectedNames.size() > 1 ? ", " + injectedNames.get(1) : "")
        + (injectedNames.size() > 2 ? " and more" : "");
    reporter
        .at(
            node.workload().object(),
            node.workload().locationOfPodSpecField(SERVICE_LINKS_FIELD),
            "because of the Service \"%s\", Kubernetes injects %s into the pods of %s. The image turns such variables into Kafka settings"
                .formatted(service.name(), names, node.workload().object().quotedName()))
        .severity(stops ? ERROR : WARNING)
        .impact(stops ? Impact.CANNOT_RUN : Impact.IN_PRODUCTION)
        .consequence(
            !stops
                ? "Kafka's configuration contains unknown settings such as service.host, which Kafka ignores"
                : node.image().isConfluent()
                    ? "the container exits with \"port is deprecated\""
                    : "these settings replace the image's default configuration, and Kafka does not start")
        .help("set enableServiceLinks: false in the pod template")
        .related(service.object().location(), "the Service that causes the variables");
  }

  /**
   * Returns whether the injected variables prevent Kafka from starting. Confluent's entrypoint
   * rejects KAFKA_PORT, and Apache's entrypoint replaces its default config file as soon as any
   * property is set.
   */
  private static boolean preventsStart(
      KafkaNode node, Service service, List<String> injectedNames) {
    if (node.image().isConfluent()) {
      return service.name().equals(KAFKA_SERVICE_NAME)
          && injectedNames.contains("KAFKA_PORT")
          && node.environment().isDefinitelyUnset("KAFKA_PORT");
    }
    return node.image().isApache()
        && node.effectiveConfig().isComplete()
        && node.effectiveConfig().allProperties().stream().noneMatch(NodeProperty::isExplicit);
  }
}
