package io.github.kafkak3s.operations.importer.comparison;

import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.core.kafka.SecurityProtocol;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.manifests.ExternalAccess;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.Route;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import io.github.kafkak3s.manifests.objects.Service;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import io.github.kafkak3s.operations.importer.comparison.AccessFacts.UserFacts;
import io.github.kafkak3s.operations.importer.comparison.ClusterFacts.ListenerFacts;
import io.github.kafkak3s.operations.importer.comparison.ClusterFacts.NodeFacts;
import io.github.kafkak3s.operations.importer.comparison.ClusterFacts.VolumeFacts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads the facts of a cluster from its workloads, whether they are third-party or generated. */
public final class WorkloadFacts {
  private WorkloadFacts() {}

  public static ClusterFacts of(
      ManifestModel bundle, KafkaCluster cluster, List<DeclaredTopic> topics, AccessFacts access) {
    return new ClusterFacts(
        Optional.of(cluster.nodes().get(0))
            .filter(KafkaNode::isReleaseKnown)
            .map(node -> cluster.oldestRelease().version()),
        cluster.nodes().stream().map(node -> readNode(cluster, node)).toList(),
        readListeners(bundle, cluster),
        cluster.workloads().stream()
            .flatMap(workload -> bundle.servicesOf(workload).stream())
            .collect(Collectors.toMap(
                Service::name, Service::isHeadless, (first, same) -> first, TreeMap::new)),
        ClusterFacts.topicsByName(topics),
        access);
  }

  /** Reads a generated bundle, whose topics and users are in the provisioner's state file. */
  public static ClusterFacts ofGenerated(ManifestModel bundle) {
    KafkaCluster cluster = bundle.clusters().get(0);
    AuthorizerSettings authorizer = new AuthorizerSettings(firstBroker(cluster).declaredConfig());
    boolean isOpen = (!authorizer.isConfigured() || authorizer.allowsAnonymousAccess())
        && !readListeners(bundle, cluster).stream().allMatch(ListenerFacts::isAuthenticated);
    StateFile state = StateFile.of(bundle.set().ofKind("ConfigMap"));
    Map<String, UserFacts> users = new LinkedHashMap<>();
    Map<String, Set<Acl>> acls = state.acls();
    for (StateLine line : state.lines(StateLine.Kind.USER)) {
      List<Acl> own =
          acls.getOrDefault(line.name(), Set.of()).stream().map(Acl::normalized).toList();
      users.put(line.name(), new UserFacts(own, line.settings()));
    }
    return of(bundle, cluster, bundle.provisionedTopics(), new AccessFacts(isOpen, users));
  }

  private static NodeFacts readNode(KafkaCluster cluster, KafkaNode node) {
    Map<Optional<YamlMap>, VolumeFacts> volumes = new LinkedHashMap<>();
    node.logDirectories().stream()
        .filter(LogDirectory::isPersistent)
        .forEach(directory -> volumes.put(
            directory.volume(), new VolumeFacts(directory.size(), directory.storageClass())));
    return new NodeFacts(
        !node.isDedicatedController(),
        node.isController(),
        Settings.of(node.declaredConfig()),
        List.copyOf(volumes.values()),
        PodFacts.of(cluster, node));
  }

  private static List<ListenerFacts> readListeners(ManifestModel bundle, KafkaCluster cluster) {
    KafkaNode broker = firstBroker(cluster);
    Set<String> external =
        ExternalAccess.findPathsTo(bundle, Route.findAll(bundle), broker).stream()
            .map(access -> access.listener().name())
            .collect(Collectors.toSet());
    return broker.listeners().stream()
        .filter(listener -> !listener.isController())
        .map(listener -> new ListenerFacts(
            listener.name(),
            listener.bindAddress().port(),
            listener.protocol().orElse(SecurityProtocol.PLAINTEXT),
            listener.isSasl() ? broker.saslMechanisms(listener).orElse(List.of()) : List.of(),
            listener.requiresClientCertificate(),
            external.contains(listener.name()),
            broker.isInterBrokerListener(listener)))
        .toList();
  }

  private static KafkaNode firstBroker(KafkaCluster cluster) {
    return cluster.brokers().stream().findFirst().orElse(cluster.nodes().get(0));
  }
}
