package io.github.kafkak3s.operations.kubectl;

import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.nodes.PropertyOrigin;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A broker pod in which Kafka's CLI tools can be run. The tools connect through the inter-broker
 * listener.
 *
 * @param tool the path of a Kafka CLI tool, used to locate Kafka's libraries
 * @param options the client properties; they reference files in the pod and contain no secrets
 */
public record ToolPod(String pod, String container, String tool, String options) {
  /**
   * Client properties with shorter timeouts, so that a leaderless cluster is reported after 15
   * seconds instead of 60. A broker that is cut off leaves time to query another.
   */
  private static final String TIMEOUT_PROPERTIES =
      "default.api.timeout.ms=15000\nrequest.timeout.ms=10000\n"
          + "socket.connection.setup.timeout.ms=4000\n";

  private static final Pattern CERTIFICATE_CHAIN_PROPERTY =
      Pattern.compile("ssl\\.keystore\\.certificate\\.chain=\\$\\{\\w+:([^:}]+):([^:}]+)}");

  /** Returns the tool pod for a broker, or empty if its inter-broker listener requires SASL. */
  public static Optional<ToolPod> of(KafkaNode node) {
    for (NodeListener listener : node.listeners()) {

      if (node.isInterBrokerListener(listener) && listener.advertisedAddress().isPresent()) {
        String address = listener.advertisedAddress().get().host() + ":"
            + listener.advertisedAddress().get().port();
        return listener
            .protocol()
            .filter(protocol -> !protocol.isSasl())
            .map(protocol -> of(
                node,
                address,
                protocol.isEncrypted() ? tlsClientProperties(node) : TIMEOUT_PROPERTIES));
      }
    }
    return Optional.empty();
  }

  /** Returns the file with the certificate that the broker presents to all clients. */
  public Optional<String> certificateFile() {
    Matcher file = CERTIFICATE_CHAIN_PROPERTY.matcher(options);
    return file.find() ? Optional.of(file.group(1) + "/" + file.group(2)) : Optional.empty();
  }

  private static ToolPod of(KafkaNode node, String address, String options) {
    return new ToolPod(
        node.podName(),
        node.container().name(),
        node.image().toolPath("kafka-topics"),
        "bootstrap.servers=" + address + "\n" + options);
  }

  /** Returns TLS client properties that authenticate with the broker's own certificate. */
  private static String tlsClientProperties(KafkaNode node) {
    StringJoiner options =
        new StringJoiner("\n", TIMEOUT_PROPERTIES + "security.protocol=SSL\n", "\n");
    List<NodeProperty> used = node.declaredConfig().allProperties().stream()
        .filter(fact -> fact.name().startsWith("ssl.") || fact.name().startsWith("config.provider"))
        // Skip the command-line overrides that enable certificate reloading. They need node.jar,
        // which is not on the tools' classpath.
        .filter(fact -> !node.reloadsCertificates() || fact.origin() != PropertyOrigin.ARGUMENT)
        .filter(fact -> fact.name().indexOf("password") < 0 || fact.rawValue().contains("${"))
        .toList();
    used.forEach(fact -> options.add(fact.name() + "="
        + (fact.name().endsWith(".allowed.paths")
            ? filterUsedPaths(fact.rawValue(), used)
            : fact.rawValue())));
    return options.toString();
  }

  /**
   * Reduces an {@code allowed.paths} list to the paths that the given settings use. Kafka rejects a
   * path that does not exist, such as a new listener's certificate in a pod that has not restarted
   * yet.
   */
  private static String filterUsedPaths(String paths, List<NodeProperty> options) {
    return Stream.of(paths.split(","))
        .filter(path ->
            options.stream().anyMatch(each -> each.rawValue().contains(":" + path.strip())))
        .collect(Collectors.joining(","));
  }
}
