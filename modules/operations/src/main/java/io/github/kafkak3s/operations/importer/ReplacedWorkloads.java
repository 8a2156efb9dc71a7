package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.HeapSize;
import io.github.kafkak3s.core.kafka.PropertiesText;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import io.github.kafkak3s.manifests.objects.ConfigKey;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.Selector;
import io.github.kafkak3s.manifests.objects.Service;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.start.EnvVariable;
import io.github.kafkak3s.operations.importer.ImportedNode.Disk;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Tracks which objects, fields and environment variables the imported kafka.yaml replaces, for a
 * cluster that consists of plain workloads. {@link SourceInventory} lists everything else in
 * comments.
 *
 * <p>The patterns in this class match fields that merely link objects to each other, and values
 * that are Kubernetes defaults. See {@link ConsumedFields#consumeMatching} for their syntax.
 */
final class ReplacedWorkloads {
  private static final String IGNORED_WORKLOAD_FIELDS = """
      replicas selector serviceName revisionHistoryLimit=10 progressDeadlineSeconds=600 \
      podManagementPolicy=Parallel updateStrategy/type=RollingUpdate \
      updateStrategy/rollingUpdate/partition=0 persistentVolumeClaimRetentionPolicy/.*=Retain""";

  private static final String IGNORED_POD_FIELDS = """
      hostname subdomain enableServiceLinks=false automountServiceAccountToken=false \
      dnsPolicy=ClusterFirst restartPolicy=Always schedulerName=default-scheduler \
      terminationGracePeriodSeconds=30 host(Network|IPC|PID)=false securityContext={}""";

  /**
   * Patterns for the container fields that are not reported as omitted. They include {@code env}
   * and {@code volumeMounts}, because omitted variables and volumes are reported separately.
   */
  private static final String IGNORED_CONTAINER_FIELDS = """
      name env envFrom volumeMounts ports/.*/(name|containerPort|protocol) resources={} \
      resources/(requests|limits) imagePullPolicy=IfNotPresent terminationMessagePolicy=File \
      terminationMessagePath""";

  private static final String IGNORED_PVC_FIELDS = """
      apiVersion kind status spec/accessModes=[ReadWriteOnce] spec/volumeMode=Filesystem""";

  /**
   * Patterns for the Service fields that are not reported as omitted. They include the ports,
   * because {@link ClusterImport} reports any port that the generated Services lack.
   */
  private static final String IGNORED_SERVICE_FIELDS = """
      selector clusterIP=None type=ClusterIP publishNotReadyAddresses sessionAffinity=None \
      ports/.*/(name|port|targetPort|protocol) ipFamilies=[IPv4] ipFamilyPolicy=SingleStack \
      (in|ex)ternalTrafficPolicy=Cluster""";

  private final ManifestModel bundle;
  private final KafkaCluster cluster;
  private final ImportedCluster imported;
  private final SourceInventory inventory;
  private final ConsumedFields fields;

  private ReplacedWorkloads(ManifestModel bundle, KafkaCluster cluster, ImportedCluster imported) {
    this.bundle = bundle;
    this.cluster = cluster;
    this.imported = imported;
    this.inventory = new SourceInventory(bundle.set(), imported.namespace());
    this.fields = inventory.fields();
  }

  /**
   * Returns the comments for the end of the imported kafka.yaml, which account for every source
   * object.
   */
  static List<Note> buildClosingComments(
      ManifestModel bundle, KafkaCluster cluster, ImportedCluster imported) {
    return new ReplacedWorkloads(bundle, cluster, imported).buildClosingComments();
  }

  private List<Note> buildClosingComments() {
    // If another workload also uses an object, kafka.yaml does not replace that object.
    Set<K8sObject> shared = new HashSet<>();
    List<Workload> own = cluster.workloads();
    bundle.workloads().stream()
        .filter(workload -> !own.contains(workload))
        .forEach(workload -> shared.addAll(supportingObjects(workload)));
    for (KafkaNode node : cluster.nodes()) {
      if (node.index() == 0) {
        markWorkloadReplaced(node);
        markVolumesReplaced(node, shared);
      }
      recordOmittedVariables(node);
    }
    own.stream()
        .flatMap(workload -> supportingObjects(workload).stream())
        .filter(object -> !shared.contains(object))
        .forEach(this::markSupportingObjectReplaced);
    return inventory.buildClosingComments();
  }

  private void markWorkloadReplaced(KafkaNode node) {
    Workload workload = node.workload();
    YamlNode pod = workload.podSpec();
    YamlNode spec = workload.object().node().at("spec");
    inventory.markReplaced(workload.object());
    inventory.consumeMetadata(workload.template());
    fields.consumeMatching(spec, IGNORED_WORKLOAD_FIELDS);
    fields.consumeMatching(pod, IGNORED_POD_FIELDS);
    fields.consumeMatching(node.container().node(), IGNORED_CONTAINER_FIELDS);
    PodFields.copyFrom(pod).keySet().forEach(name -> fields.consume(pod, name));
    for (String label :
        K8sObject.toStringMap(spec.at("selector", "matchLabels")).keySet()) {
      fields.consume(workload.template(), "metadata", "labels", label);
      fields.consume(workload.object().node(), "metadata", "labels", label);
    }
    // kafka.yaml supports only one image and takes it from the first Kafka node, so report any
    // different image as omitted.
    KafkaNode first = cluster.nodes().get(0);
    if (node.container().image().equals(first.container().image())) {
      fields.consume(node.container().node(), "image");
    }
    if (imported.fields().get("image") instanceof Map<?, ?> image
        && image.get("pullSecrets") instanceof List<?> secrets) {
      pod.itemsAt("imagePullSecrets").stream()
          .filter(secret -> secrets.contains(secret.textAt("name")))
          .forEach(fields::consume);
    }
  }

  private void markVolumesReplaced(KafkaNode node, Set<K8sObject> shared) {
    Workload workload = node.workload();
    // Skip ConfigMap volumes, because omitted ConfigMap keys are reported instead. Those keys are
    // not reported if another workload shares the ConfigMap, so report the volume in that case.
    workload.volumes().stream()
        .filter(volume -> volume.at("configMap") != null)
        .filter(volume -> shared.stream()
            .noneMatch(object -> object.hasKind("ConfigMap")
                && object.name().equals(volume.textAt("configMap", "name"))))
        .forEach(fields::consume);
    Disk disk =
        imported.nodes().get(cluster.nodes().indexOf(node)).poolProperties().disk();
    for (YamlNode claim : workload.claimTemplates()) {
      String name = claim.textAt("metadata", "name");
      boolean holdsRecords = node.container().mounts().stream()
          .anyMatch(mount -> mount.volume().equals(name) && node.isDataMount(mount));
      Optional<String> size = Quantity.parse(
              claim.textAt("spec", "resources", "requests", "storage"))
          .map(Quantity::toCanonicalForm);
      if (holdsRecords && size.equals(Quantity.parse(disk.size()).map(Quantity::toCanonicalForm))) {
        inventory.consumeMetadata(claim);
        fields.consumeMatching(claim, IGNORED_PVC_FIELDS);
        fields.consume(claim, "spec", "resources", "requests", "storage");
        if (claim.textAt("spec", "storageClassName").equals(disk.storageClass())) {
          fields.consume(claim, "spec", "storageClassName");
        }
      }
    }
  }

  private void recordOmittedVariables(KafkaNode node) {
    List<NodeProperty> options = node.declaredConfig().allProperties().stream()
        .filter(option -> !WorkloadNodes.IMAGE_ONLY_SETTINGS.contains(option.name()))
        .toList();
    node.environment().all().stream()
        .filter(variable -> !isVariableImported(variable, options))
        .forEach(variable -> inventory.recordOmittedVariable(variable.name()));
  }

  /**
   * Returns whether Kafka uses a ConfigMap key, either as an environment variable or as a
   * properties file.
   */
  private boolean isUsedByKafka(ConfigKey key) {
    boolean isVariable = cluster.nodes().stream()
        .flatMap(node -> node.environment().all().stream())
        .anyMatch(variable -> variable.valueLocation().equals(key.scalar().location()));
    List<PropertiesText.Entry> entries =
        PropertiesText.parse(key.text().orElse("")).entries();
    return isVariable
        || cluster.nodes().stream().anyMatch(node -> usesAllSettingsOf(node, key, entries));
  }

  /**
   * Returns whether a Kafka node's config contains every setting in a properties file, and takes at
   * least one setting from that file.
   */
  private static boolean usesAllSettingsOf(
      KafkaNode node, ConfigKey key, List<PropertiesText.Entry> entries) {
    List<Optional<NodeProperty>> options = entries.stream()
        .map(entry -> node.declaredConfig().findExplicit(entry.key()))
        .toList();
    Set<SourceLocation> lines =
        entries.stream().map(entry -> key.locationOfLine(entry.line())).collect(Collectors.toSet());
    return options.stream().allMatch(Optional::isPresent)
        && options.stream()
            .flatMap(Optional::stream)
            .map(NodeProperty::keyLocation)
            .anyMatch(lines::contains);
  }

  private boolean isVariableImported(EnvVariable variable, List<NodeProperty> options) {
    String name = variable.name();
    Optional<String> value = variable.value();
    // If no manifest refers to a downward API variable, assume that another program, such as an
    // agent, reads it, and report it as omitted.
    Pattern reference = Pattern.compile("\\$[({]?" + Pattern.quote(name) + "\\b");
    boolean describesPod = variable.source() == EnvVariable.Source.POD
        || variable.source() == EnvVariable.Source.FIELD
            && bundle.set().texts().values().stream().anyMatch(reference.asPredicate());
    boolean isSetting = options.stream()
        .anyMatch(option -> option.variable().map(EnvVariable::name).equals(Optional.of(name)));
    // A startup script is already reported as omitted, so its local variables need not be reported
    // too.
    boolean isLocalToScript =
        variable.source() == EnvVariable.Source.SCRIPT && !name.endsWith("_OPTS");
    return describesPod
        || isLocalToScript
        || isSetting
        || switch (name) {
          case HeapSize.VARIABLE -> value.filter(MemoryFields::setsOnlyHeap).isPresent();
          case TopicImporter.CREATE_TOPICS_VARIABLE -> value.isPresent();
          case DeclaredUsers.CLIENT_USERS ->
            value.isPresent() && !imported.users().isEmpty();
          default ->
            name.endsWith("CLUSTER_ID")
                && value.isPresent()
                && value.get().equals(imported.fields().get(ImportedCluster.CLUSTER_ID));
        };
  }

  /**
   * Returns a workload's Services, PodDisruptionBudgets, NetworkPolicies, ConfigMaps and
   * ServiceAccount, which the generated manifests replace.
   */
  private List<K8sObject> supportingObjects(Workload workload) {
    List<K8sObject> objects = new ArrayList<>();
    bundle.servicesOf(workload).forEach(service -> objects.add(service.object()));
    bundle.budgetsOf(workload).forEach(budget -> objects.add(budget.object()));
    // Keep a NetworkPolicy without a pod selector, because such a policy protects the whole
    // namespace.
    bundle.policiesOf(workload).stream()
        .filter(policy ->
            !Selector.of(policy.object().node().at("spec", "podSelector")).isEmpty())
        .forEach(policy -> objects.add(policy.object()));
    for (ObjectReference reference : ObjectReference.findAllIn(workload)) {
      if (reference.kind().equals("ConfigMap")
          || reference.purpose() == ObjectReference.ReferencePurpose.ACCOUNT) {
        bundle
            .set()
            .find(reference.kind(), workload.object().namespace(), reference.name())
            .ifPresent(objects::add);
      }
    }
    return objects;
  }

  private void markSupportingObjectReplaced(K8sObject object) {
    inventory.markReplaced(object);
    YamlNode spec = object.node().at("spec");
    fields.consumeMatching(
        spec, object.hasKind("Service") ? IGNORED_SERVICE_FIELDS : "selector podSelector");
    ConfigKey.of(object).values().stream()
        .filter(this::isUsedByKafka)
        .forEach(key -> fields.consume(key.scalar()));
    if (object.hasKind("Service")) {
      // Ignore the cluster IP of a Service exported from a cluster, because Kubernetes assigned it.
      // Report a cluster IP that was set by hand, because clients may rely on it.
      boolean isExported = object.node().at("metadata", "resourceVersion") != null;
      fields.consumeMatching(spec, isExported ? "clusterIPs?" : "clusterIPs=[None]");
      imported
          .listeners()
          .forEach(listener -> consumeExternalAccessFields(Service.of(object), listener.expose()));
    }
  }

  private void consumeExternalAccessFields(Service service, Map<String, Object> expose) {
    if (service.type().equals(expose.get("type"))) {
      fields.consume(service.object().node(), "spec", "type");
    }
    for (Service.Port port : service.ports()) {
      if (IntStream.concat(IntStream.of(-1), imported.nodes().stream().mapToInt(ImportedNode::id))
          .anyMatch(id -> ExposeFields.keepsNodePort(expose, id, port.node().textAt("nodePort")))) {
        fields.consume(port.node(), "nodePort");
      }
    }
  }
}
