package io.github.kafkak3s.manifests;

import io.github.kafkak3s.core.kafka.CommaList;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Service;
import java.util.List;

/**
 * Builds {@code kubectl exec} commands that run Kafka's CLI tools in a pod of a generated cluster.
 * If the cluster uses TLS, the tools read a client properties file that is mounted in every pod.
 * That file authenticates the tools as a super user, like the brokers themselves.
 *
 * @param namespace the namespace of the cluster
 * @param pod the pod that runs the tools
 * @param image the Kafka image, which determines the paths of the tools
 * @param bootstrapServer the bootstrap server, as {@code host:port}
 * @param isSecured whether the tools need the client properties file
 * @param supportsCommandConfigFlag whether all tools accept {@code --command-config}
 */
public record ToolCommands(
    String namespace,
    String pod,
    KafkaImage image,
    String bootstrapServer,
    boolean isSecured,
    boolean supportsCommandConfigFlag) {
  private static final String CLIENT_PROPERTIES_PATH = "/etc/kafka-k3s/client.properties";

  /** A tool shares the broker's memory limit, and by default takes up to 512 MiB of heap. */
  public static final String HEAP_LIMIT = "env KAFKA_HEAP_OPTS=-Xmx128m";

  private static final int DEFAULT_PORT = 9092;

  /** The command builder for the example cluster in the documentation. */
  public static final ToolCommands DOCS_EXAMPLE =
      new ToolCommands("kafka", "kafka-0", KafkaImage.APACHE, "kafka-bootstrap:9092", false, true);

  /** Returns the commands to run in the pod of the given Kafka node. */
  public static ToolCommands of(ManifestModel cluster, KafkaNode node) {
    return of(cluster, node, !secureBootstrapServers(cluster).isEmpty());
  }

  /**
   * Returns the commands for a running cluster, which may still use plaintext even though its
   * manifests configure TLS.
   *
   * @param isSecured whether clients in the running pods use TLS; if true, the manifests must
   *     configure TLS
   */
  public static ToolCommands of(ManifestModel cluster, KafkaNode node, boolean isSecured) {
    String pod = node.podName();
    List<String> secured = isSecured ? secureBootstrapServers(cluster) : List.of();
    String server = secured.stream()
        .filter(each -> each.startsWith(pod + "."))
        .findFirst()
        .or(() -> secured.stream().findFirst())
        .orElseGet(() -> bootstrapServiceAddress(cluster));
    return new ToolCommands(
        node.workload().object().namespace(),
        pod,
        node.image(),
        server,
        isSecured,
        !node.isReleaseKnown() || node.release().isAtLeast(Threshold.COMMAND_CONFIG));
  }

  /**
   * Returns the bootstrap servers from {@code client.properties}, or an empty list if that file
   * sets no security protocol.
   */
  public static List<String> secureBootstrapServers(ManifestModel cluster) {
    return cluster.set().ofKind("ConfigMap").stream()
        .map(map ->
            PropertiesText.parse(map.node().textAt("data", "client.properties")).toMap())
        .filter(options -> options.containsKey("security.protocol"))
        .map(options -> CommaList.split(options.getOrDefault("bootstrap.servers", "")))
        .findFirst()
        .orElse(List.of());
  }

  private static String bootstrapServiceAddress(ManifestModel cluster) {
    return cluster.services().stream()
        .filter(service -> service.name().endsWith("-bootstrap"))
        .findFirst()
        .map(service -> service.name() + ":"
            + service.ports().stream()
                .map(Service.Port::port)
                .filter(port -> port > 0)
                .findFirst()
                .orElse(DEFAULT_PORT))
        .orElse("kafka-bootstrap:" + DEFAULT_PORT);
  }

  /** Returns a copy whose commands run in another pod, and connect to the same server. */
  public ToolCommands inPod(String otherPod) {
    return new ToolCommands(
        namespace, otherPod, image, bootstrapServer, isSecured, supportsCommandConfigFlag);
  }

  /** Returns a copy whose commands also work with the given older Kafka release. */
  public ToolCommands compatibleWith(KafkaRelease olderRelease) {
    return new ToolCommands(
        namespace,
        pod,
        image,
        bootstrapServer,
        isSecured,
        supportsCommandConfigFlag && olderRelease.isAtLeast(Threshold.COMMAND_CONFIG));
  }

  /**
   * Returns the value for {@code --bootstrap-server}, followed by the client config argument if
   * needed.
   */
  public String connectionArguments(String tool) {
    String option = supportsCommandConfigFlag ? "--command-config" : formerConfigOption(tool);
    return isSecured
        ? bootstrapServer + " " + option + " " + CLIENT_PROPERTIES_PATH
        : bootstrapServer;
  }

  /**
   * Returns the {@code kubectl exec} command line that runs a Kafka tool.
   *
   * @param tool the tool's name, such as {@code kafka-topics}
   * @param subcommand the subcommand that precedes {@code --bootstrap-server}, or an empty string
   * @param arguments the remaining arguments, such as {@code --describe}
   */
  public String buildCommandLine(String tool, String subcommand, String arguments) {
    return "kubectl -n %s exec %s -c kafka -- %s %s%s --bootstrap-server %s %s"
        .formatted(
            namespace,
            pod,
            HEAP_LIMIT,
            image.toolPath(tool),
            subcommand.isEmpty() ? "" : " " + subcommand,
            connectionArguments(tool),
            arguments);
  }

  private static String formerConfigOption(String tool) {
    return switch (tool) {
      case "kafka-cluster" -> "--config";
      case "kafka-leader-election" -> "--admin.config";
      default -> "--command-config";
    };
  }
}
