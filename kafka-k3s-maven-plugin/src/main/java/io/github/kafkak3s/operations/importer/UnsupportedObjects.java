package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.start.ContainerRun;
import io.github.kafkak3s.manifests.start.Variable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Lists the objects and pod settings in imported manifests that kafka.yaml does not replace. */
final class UnsupportedObjects {
  private static final int MAX_NAMED = 100;

  /** The object kinds that belong to the Kafka pods or that the plugin generates. */
  private static final Set<String> REPLACED = Set.of(
      "Namespace",
      "ConfigMap",
      "ServiceAccount",
      "PersistentVolumeClaim",
      "PodDisruptionBudget",
      "NetworkPolicy",
      "StorageClass");

  /** The pod fields that the plugin generates or the API server adds. */
  private static final Set<String> REPLACED_FIELDS = Set.of("""
      affinity automountServiceAccountToken containers dnsPolicy enableServiceLinks hostname \
      imagePullSecrets initContainers podAntiAffinity preemptionPolicy priority \
      restartPolicy schedulerName securityContext serviceAccount serviceAccountName subdomain \
      volumes \
      """.split(" "));

  /** Matches commands of init containers that only prepare disks or configuration, or wait. */
  private static final String SETUP_COMMANDS =
      "cat|chmod|chown|cp|find|kafka-storage(\\.sh)?|ls|mkdir|mv|nc|nslookup|rm|sed|sleep|touch|tr";

  private static final String TOOL_ANNOTATIONS =
      "(kubectl\\.kubernetes\\.io|checksum|prometheus\\.io)/.*|kompose\\..*|rollme";

  /** Matches the variables that Kafka's start scripts, the images or the JVM read. */
  private static final String RUNTIME_VARIABLES =
      "(KAFKA|JMX|_?JAVA|JDK|LOG)_.*|TZ|EXTRA_ARGS|CLASSPATH";

  /** Matches the variables that kafka.yaml fields replace, and passwords. */
  private static final String TRANSLATED = "KAFKA_HEAP_OPTS|KAFKA_CREATE_TOPICS.*|.*_CLUSTER_ID"
      + "|.*_USERS?|.*_PASSWORDS?|KAFKA_ENABLE_KRAFT";

  private static final String LOGIN = "\\s*-D(java\\.security\\.auth\\.login\\.config"
      + "|org\\.apache\\.kafka\\.sasl\\.oauthbearer\\.allowed\\.urls)=\\S+\\s*";

  /** Names that look like Kafka settings but come from variables that only the image uses. */
  static final Set<String> IMAGE_ONLY_SETTINGS =
      Set.of("create.topics", "create.topics.separator", "jmx.hostname", "jmx.port");

  private UnsupportedObjects() {}

  /**
   * Returns a comment that lists everything the user must still deploy separately, or empty if
   * there is nothing.
   */
  static Optional<String> read(ManifestModel bundle, KafkaCluster cluster) {
    Set<K8sObject> replaced = new HashSet<>();
    bundle.topicCalls().forEach(call -> replaced.add(call.object()));
    for (Workload workload : bundle.workloads()) {
      if (!bundle.nodesOf(workload).isEmpty() || replaced.contains(workload.object())) {
        replaced.add(workload.object());
        bundle.servicesOf(workload).forEach(service -> replaced.add(service.object()));
      }
    }
    Set<String> left = new LinkedHashSet<>();
    cluster.nodes().stream()
        .filter(node -> node.index() == 0)
        .forEach(node -> left.addAll(unsupportedPodSettings(node)));
    bundle.set().objects().stream()
        .filter(object -> !replaced.contains(object) && !REPLACED.contains(object.kind()))
        .filter(object -> K8sObject.maybeSameNamespace(object.namespace(), cluster.namespace()))
        .forEach(object -> left.add(object.displayName()));
    return formatRemark(List.copyOf(left));
  }

  /** Returns the unsupported containers, fields, annotations and variables of a Kafka pod. */
  private static List<String> unsupportedPodSettings(KafkaNode node) {
    List<String> left = new ArrayList<>();
    for (ContainerRun run : node.runs()) {
      boolean isReplaced = run.container().image().equals(node.container().image())
          || run.commands().stream()
              .allMatch(command -> command.program().known().orElse("").matches(SETUP_COMMANDS));
      if (run.isInit() && !isReplaced) {
        left.add("init container " + run.container().name());
      }
    }
    YamlMap pod = node.workload().podSpec();
    left.addAll(fields(pod));
    left.addAll(fields(pod.at("affinity")));
    K8sObject.texts(node.workload().template().at("metadata", "annotations")).keySet().stream()
        .filter(name -> !name.matches(TOOL_ANNOTATIONS))
        .forEach(name -> left.add("annotation " + name));
    for (Container container : node.workload().containers()) {
      if (!container.equals(node.container())) {
        left.add("container " + container.name());
      }
    }
    Set<String> used = node.usedVariables();
    node.declared().all().stream()
        .filter(option -> !IMAGE_ONLY_SETTINGS.contains(option.name()))
        .flatMap(option -> option.variable().stream())
        .forEach(variable -> used.add(variable.name()));
    node.environment().all().stream()
        .filter(variable -> !variable.value().orElse("").matches(LOGIN))
        .map(Variable::name)
        .filter(name ->
            name.matches(RUNTIME_VARIABLES) && !name.matches(TRANSLATED) && !used.contains(name))
        .forEach(name -> left.add("variable " + name));
    return left;
  }

  /** Returns the names of the fields that are set but have no kafka.yaml equivalent. */
  private static List<String> fields(YamlNode node) {
    List<String> fields = new ArrayList<>();
    for (YamlMap.Entry entry :
        node instanceof YamlMap map ? map.entries() : List.<YamlMap.Entry>of()) {
      Object value = YamlTrees.of(entry.value());
      boolean isSet = value != null && !Set.of("", false, List.of(), Map.of()).contains(value);
      if (isSet
          && !REPLACED_FIELDS.contains(entry.name())
          && !PodFields.NAMES.contains(entry.name())) {
        fields.add(entry.name());
      }
    }
    return fields;
  }

  /** Formats a list of unsupported items as a comment. Returns empty for an empty list. */
  static Optional<String> formatRemark(List<String> left) {
    if (left.isEmpty()) {
      return Optional.empty();
    }
    List<String> named = left.subList(0, Math.min(left.size(), MAX_NAMED));
    int more = left.size() - named.size();
    return Optional.of("Not in here: " + String.join(", ", named)
        + (more > 0 ? " and " + more + " more" : "") + ".");
  }
}
