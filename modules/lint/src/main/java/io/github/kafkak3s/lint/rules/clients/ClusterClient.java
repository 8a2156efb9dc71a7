package io.github.kafkak3s.lint.rules.clients;

import io.github.kafkak3s.core.kubernetes.Names;
import io.github.kafkak3s.lint.rules.references.BrokerAddress;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.StrimziModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import io.github.kafkak3s.manifests.start.ConfigObjectCache;
import io.github.kafkak3s.manifests.start.PodStartupTracer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A container whose pod uses the Secret of a cluster's user, or has only bootstrap servers of that
 * cluster.
 *
 * @param user the declared user whose Secret the pod uses, unless it uses several
 * @param settings the container's settings by their normalized names
 * @param hasOtherServers whether the pod also has a bootstrap server outside the cluster
 * @param isClusterHost tests whether a host name leads from the pod to the cluster
 */
public record ClusterClient(
    Workload workload,
    Optional<String> user,
    Map<String, ApplicationSetting> settings,
    boolean hasOtherServers,
    Predicate<String> isClusterHost) {

  /** Returns the clients of a cluster whose pods are in the manifests. */
  public static List<ClusterClient> findAll(ManifestModel bundle, KafkaCluster cluster) {
    String name = clusterLabel(cluster.workloads().get(0).podLabels());
    StateFile state = stateOf(bundle, cluster);
    return findAll(
        bundle,
        client -> findUser(client, name, state),
        (client, host) ->
            cluster.workloads().stream().anyMatch(bundle.dns().resolve(host, client)::refersTo));
  }

  /** Returns the clients of the bootstrap Service that Strimzi creates for a cluster. */
  static List<ClusterClient> findAll(ManifestModel bundle, StrimziModel cluster) {
    String service = cluster.kafka().name() + "-kafka-bootstrap";
    String namespace = cluster.kafka().namespace();
    Pattern qualified =
        Pattern.compile(Pattern.quote(service + "." + namespace) + "(\\.svc(\\..*)?)?");
    return findAll(
        bundle,
        client -> Optional.empty(),
        (client, host) -> qualified.matcher(host).matches()
            || host.equals(service) && client.object().namespace().equals(namespace));
  }

  private static List<ClusterClient> findAll(
      ManifestModel bundle,
      Function<Workload, Optional<String>> userOf,
      BiPredicate<Workload, String> leadsToCluster) {
    PodStartupTracer tracer = new PodStartupTracer(new ConfigObjectCache(bundle.set()));
    List<ClusterClient> clients = new ArrayList<>();
    for (Workload workload : bundle.workloads()) {
      if (!bundle.nodesOf(workload).isEmpty()) {
        continue;
      }
      Optional<String> user = userOf.apply(workload);
      Predicate<String> isClusterHost = host -> leadsToCluster.test(workload, host);
      List<BrokerAddress> servers = BrokerAddress.findBootstrapServers(bundle, workload);
      boolean hasOtherServers = !servers.stream().map(BrokerAddress::host).allMatch(isClusterHost);
      if (user.isPresent() || !servers.isEmpty() && !hasOtherServers) {
        workload.containers().stream()
            .map(container -> ApplicationSetting.readAll(tracer, workload, container))
            .forEach(settings -> clients.add(
                new ClusterClient(workload, user, settings, hasOtherServers, isClusterHost)));
      }
    }
    return clients;
  }

  /** Returns the provisioner's state file, which is empty unless the cluster is generated. */
  public static StateFile stateOf(ManifestModel bundle, KafkaCluster cluster) {
    String name = clusterLabel(cluster.workloads().get(0).podLabels());
    return StateFile.of(bundle.set().ofKind("ConfigMap").stream()
        .filter(map -> !name.isEmpty() && clusterLabel(map.labels()).equals(name))
        .toList());
  }

  private static String clusterLabel(Map<String, String> labels) {
    return labels.getOrDefault(KafkaCluster.CLUSTER_NAME_LABEL, "");
  }

  private static Optional<String> findUser(Workload client, String clusterName, StateFile state) {
    Set<String> secrets = ObjectReference.findAllIn(client).stream()
        .filter(reference -> reference.kind().equals("Secret"))
        .map(ObjectReference::name)
        .collect(Collectors.toSet());
    if (secrets.isEmpty()) {
      return Optional.empty();
    }
    List<String> users = state.lines(StateLine.Kind.USER).stream()
        .filter(line -> !line.isAbsent())
        .map(StateLine::name)
        .filter(user -> secrets.contains(Names.userSecretName(clusterName, user)))
        .toList();
    return users.size() == 1 ? Optional.of(users.get(0)) : Optional.empty();
  }

  Optional<ApplicationSetting> find(String key) {
    return Optional.ofNullable(settings.get(key));
  }

  /**
   * Returns whether one part of the application, such as a channel, has its own bootstrap servers
   * that are not known to belong to the cluster.
   *
   * @param prefix the normalized prefix of that part's settings, with the final dot
   */
  boolean mayUseOtherCluster(String prefix) {
    return find(prefix + "bootstrap.servers")
        .filter(servers -> !Arrays.stream(servers.value().split(","))
            .map(address -> address.strip().replaceAll("^\\w+://|:\\d+$", ""))
            .allMatch(isClusterHost))
        .isPresent();
  }
}
