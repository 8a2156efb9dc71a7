package io.github.kafkak3s.lint.rules.network;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A connection that the pods of a Kafka cluster open to a service other than Kafka.
 *
 * @param source the workload that connects
 * @param host the host name or IP address; empty if unknown, but outside the pod network
 */
record EgressNeed(Workload source, Destination destination, String host, int port) {
  /** The services that a Kafka cluster depends on. */
  enum Destination {
    BACKUP_REPOSITORY("the backup repository", "every backup and restore fails"),
    API_SERVER("the Kubernetes API server", "changes that need a restart never reach the pods"),
    OAUTH_PROVIDER(
        "the OAuth provider", "the brokers cannot load the signing keys, and exit at startup"),
    TIERED_STORAGE("the tiered storage", "the brokers upload no segments, so their disks fill up");

    private final String displayName;
    private final String consequence;

    Destination(String displayName, String consequence) {
      this.displayName = displayName;
      this.consequence = consequence;
    }

    String displayName() {
      return displayName;
    }

    /** Returns what happens while the destination is unreachable. */
    String consequence() {
      return consequence;
    }
  }

  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;

  /** The port of the K3s API server. Policies see this port, not the Service's port 443. */
  private static final int API_SERVER_PORT = 6443;

  private static final Pattern REPOSITORY_LINE = Pattern.compile("(?m)^repository=(.+)$");
  private static final Pattern URL = Pattern.compile(
      "(?:(https?)://)?(?:[^/@]*@)?([\\w.-]+|\\[[0-9a-fA-F:]+])(?::([0-9]+))?(?:/.*)?");

  /** Returns the connections that the workloads of a bundle are known to need. */
  static List<EgressNeed> findAll(ManifestModel bundle) {
    List<EgressNeed> needs = new ArrayList<>();
    for (Workload workload : bundle.workloads()) {
      if (workload.podLabels(0).containsKey("kafka-k3s/backup")) {
        repositoriesOf(bundle, workload)
            .forEach(repository -> ofRepository(workload, repository).ifPresent(needs::add));
      }
      if (workload.podLabels(0).containsKey("kafka-k3s/restarter")) {
        needs.add(new EgressNeed(workload, Destination.API_SERVER, "", API_SERVER_PORT));
      }
    }
    for (KafkaNode node : bundle.firstNodePerWorkload()) {
      if (node.isBroker()) {
        addUrls(node, "sasl.oauthbearer.jwks.endpoint.url", Destination.OAUTH_PROVIDER, needs);
        addUrls(node, "storage.s3.endpoint.url", Destination.TIERED_STORAGE, needs);
      }
    }
    return needs;
  }

  private static Stream<String> repositoriesOf(ManifestModel bundle, Workload workload) {
    return ObjectReference.findAllIn(workload).stream()
        .filter(reference -> reference.kind().equals("ConfigMap"))
        .flatMap(reference ->
            bundle
                .set()
                .find("ConfigMap", workload.object().namespace(), reference.name())
                .stream())
        .map(map -> REPOSITORY_LINE.matcher(map.node().textAt("data", "backup.properties")))
        .filter(Matcher::find)
        .map(line -> line.group(1).replace("\\", ""));
  }

  /** Returns the connection to a restic repository; empty for a directory. */
  private static Optional<EgressNeed> ofRepository(Workload source, String repository) {
    if (repository.matches("(s3|rest):.*")) {
      return ofUrl(
          source, Destination.BACKUP_REPOSITORY, repository.substring(repository.indexOf(':') + 1));
    }
    return repository.matches("(b2|azure|gs|swift):.*")
        ? Optional.of(new EgressNeed(source, Destination.BACKUP_REPOSITORY, "", HTTPS_PORT))
        : Optional.empty();
  }

  private static void addUrls(
      KafkaNode node, String propertySuffix, Destination destination, List<EgressNeed> needs) {
    for (NodeProperty property : node.declaredConfig().allProperties()) {
      if (property.name().endsWith(propertySuffix)) {
        property
            .value()
            .filter(url -> url.startsWith("http"))
            .flatMap(url -> ofUrl(node.workload(), destination, url))
            .ifPresent(needs::add);
      }
    }
  }

  private static Optional<EgressNeed> ofUrl(Workload source, Destination destination, String url) {
    Matcher parts = URL.matcher(url.strip());
    if (!parts.matches()) {
      return Optional.empty();
    }
    int defaultPort = "http".equals(parts.group(1)) ? HTTP_PORT : HTTPS_PORT;
    int port = parts.group(3) == null ? defaultPort : Ports.parsePort(parts.group(3));
    return Optional.of(new EgressNeed(source, destination, parts.group(2), port));
  }
}
