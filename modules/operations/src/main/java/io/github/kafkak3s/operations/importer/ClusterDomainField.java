package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.operations.importer.comparison.Harm;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Imports the DNS domain of the Kubernetes cluster. Only the fully qualified names of Kafka's own
 * Services count, because any other name can belong to another Kubernetes cluster.
 */
final class ClusterDomainField {
  private static final String FIELD = "clusterDomain";
  private static final String DEFAULT_DOMAIN = "cluster.local";

  /** The domain of multi-cluster Services, which exists besides the cluster's own domain. */
  private static final String CLUSTER_SET_DOMAIN = "clusterset.local";

  /** Matches a variable that a script uses in place of a Service name. */
  private static final String VARIABLE = "\\$[({]?\\w+[)}]?";

  /** Matches the rest of a Service's name. The only group is the domain. */
  private static final String NAMESPACE_AND_DOMAIN =
      "\\.[^.\\s,]{1,100}\\.svc\\.([a-z0-9](?:[a-z0-9.-]{0,250}[a-z0-9])?+)(?![.-]?[$%{])";

  private ClusterDomainField() {}

  /** Adds the domain of a cluster of plain workloads to the fields of kafka.yaml. */
  static void addForWorkloads(
      ManifestModel bundle, KafkaCluster cluster, Map<String, Object> fields, Notes notes) {
    Set<String> services = new LinkedHashSet<>();
    for (Workload workload : cluster.workloads()) {
      services.add(workload.subdomain());
      bundle.servicesOf(workload).forEach(service -> services.add(service.name()));
    }
    services.remove("");
    List<NodeProperty> properties = cluster.nodes().stream()
        .flatMap(node -> node.declaredConfig().allProperties().stream())
        .toList();
    // The quorum's addresses decide, because the old cluster could not run unless they resolved.
    List<String> texts = new ArrayList<>(valuesOf(properties, "controller.quorum."));
    texts.addAll(bundle.set().texts().values());
    texts.addAll(valuesOf(properties, "advertised.listeners"));
    add(findDomains(services, texts), fields, notes);
  }

  /** Adds the domain of a Strimzi cluster, which its status or its clients can show. */
  static void addForStrimzi(
      ManifestSet set, String cluster, Map<String, Object> fields, Notes notes) {
    List<String> services = List.of(cluster + "-kafka-bootstrap", cluster + "-kafka-brokers");
    add(findDomains(services, set.texts().values()), fields, notes);
  }

  private static List<String> valuesOf(List<NodeProperty> properties, String namePrefix) {
    return properties.stream()
        .filter(property -> property.name().startsWith(namePrefix))
        .flatMap(property -> property.value().stream())
        .toList();
  }

  /** Returns the domains of the Services' names, in the order of their first appearance. */
  private static List<String> findDomains(Collection<String> services, Collection<String> texts) {
    String service = Stream.concat(services.stream().map(Pattern::quote), Stream.of(VARIABLE))
        .collect(Collectors.joining("|", "(?<![a-z0-9-])(?:", ")"));
    Pattern name = Pattern.compile(service + NAMESPACE_AND_DOMAIN, Pattern.CASE_INSENSITIVE);
    return texts.stream()
        .flatMap(String::lines)
        .filter(line -> !line.stripLeading().startsWith("#"))
        .flatMap(line -> name.matcher(line).results())
        .map(match -> match.group(1).toLowerCase(Locale.ROOT))
        .filter(domain -> !domain.equals(CLUSTER_SET_DOMAIN))
        .distinct()
        .toList();
  }

  private static void add(List<String> domains, Map<String, Object> fields, Notes notes) {
    if (domains.isEmpty()) {
      return;
    }
    String chosen = domains.get(0);
    if (!chosen.equals(DEFAULT_DOMAIN)) {
      fields.put(FIELD, chosen);
    }
    // The default is no evidence, because the manifest reader assumes it for "hostname -f".
    List<String> others =
        domains.stream().skip(1).filter(other -> !other.equals(DEFAULT_DOMAIN)).toList();
    if (!others.isEmpty()) {
      notes.report(
          Harm.CLIENTS,
          "The new cluster has names only in the DNS domain %s, but the manifests also use %s. Check that clusterDomain is the domain of your Kubernetes cluster."
              .formatted(chosen, Texts.joinWithAnd(others)),
          List.of(KafkaYamlComposer.SPEC, FIELD));
    }
  }
}
