package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.ClusterIds;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.DeclaredTopic;
import io.github.kafkak3s.manifests.objects.ImageRef;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.UnresolvedConstruct;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.start.NamespaceInference;
import io.github.kafkak3s.operations.importer.ImportedCluster.ImportedListener;
import io.github.kafkak3s.operations.importer.comparison.AccessFacts;
import io.github.kafkak3s.operations.importer.comparison.Harm;
import io.github.kafkak3s.operations.importer.comparison.WorkloadFacts;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads Kafka clusters from plain workload manifests, either hand-written or rendered from a chart.
 */
final class WorkloadClusters {
  private static final List<String> SPEC = List.of("spec");
  private static final List<String> VERSION = List.of("spec", "version");
  private static final List<String> CONFIG = List.of("spec", "config");

  private final ManifestModel bundle;
  private final KafkaCluster cluster;
  private final MissingConfig missing;
  private final Notes notes = new Notes();

  private WorkloadClusters(ManifestModel bundle, KafkaCluster cluster) {
    this.bundle = bundle;
    this.cluster = cluster;
    this.missing = MissingConfig.read(bundle, cluster);
  }

  static List<ImportedCluster> readClusters(ManifestModel bundle) {
    return bundle.clusters().stream()
        .map(cluster -> new WorkloadClusters(bundle, cluster).readCluster())
        .toList();
  }

  private ImportedCluster readCluster() {
    KafkaNode first = cluster.nodes().get(0);
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("version", cluster.oldestRelease().version());
    importClusterId(first, fields);
    importImage(first, fields);
    ClusterDomainField.addForWorkloads(bundle, cluster, fields, notes);
    WorkloadListeners source = new WorkloadListeners(bundle, cluster, notes);
    List<ImportedListener> oldListeners = source.read();
    AccessFacts access = new WorkloadAccess(bundle, cluster, oldListeners, notes).read();
    List<ImportedListener> secured = SecurityFields.addSecurityFields(
        oldListeners,
        access.isOpen(),
        source.readOAuthFields(),
        deriveClusterName(),
        fields,
        notes);
    String namespace = namespace();
    Workload brokers = cluster.brokers().stream().findFirst().orElse(first).workload();
    List<ImportedListener> listeners = NetworkRestrictions.of(bundle, brokers, oldListeners)
        .apply(secured, namespace.isEmpty() ? deriveClusterName() : namespace, fields, notes);
    List<ImportedNode> nodes = new WorkloadNodes(bundle, cluster, missing, notes).read();
    missing.buildComments().forEach(text -> notes.report(Harm.NOT_COMPARED, text, CONFIG));
    addCommentsForUnresolvedConstructs();
    List<DeclaredTopic> declaredTopics = TopicImporter.readTopics(bundle, cluster, notes);
    Map<String, Map<String, Object>> topics = new LinkedHashMap<>();
    declaredTopics.forEach(
        topic -> topics.put(topic.name().orElseThrow(), TopicImporter.toFields(topic)));
    ImportedCluster imported = new ImportedCluster(
        deriveClusterName(),
        namespace,
        sourceLocationOf(first.workload().object()),
        fields,
        nodes,
        listeners,
        source.serviceAddresses(),
        UserFields.of(access),
        topics,
        notes.toList(),
        WorkloadFacts.of(bundle, cluster, declaredTopics, access));
    return imported.withNotes(ReplacedWorkloads.buildClosingComments(bundle, cluster, imported));
  }

  private String namespace() {
    String deployed = DeployedNamespace.of(bundle.set(), cluster.namespace(), notes);
    if (!deployed.isEmpty()) {
      return deployed;
    }
    Optional<String> written =
        new NamespaceInference(bundle.set().texts().values()).namespaceInHostNames();
    if (written.isPresent()) {
      notes.explain(
          "The manifests have no namespace, so this namespace was taken from their host names.",
          List.of("metadata"));
    } else {
      DeployedNamespace.reportUnknown(notes);
    }
    return written.orElse("");
  }

  /**
   * Returns a cluster's source location. For a Kustomize overlay, returns the overlay instead of
   * its base.
   */
  private String sourceLocationOf(K8sObject object) {
    String directory = bundle.set().directory();
    return directory.isEmpty() || object.file().startsWith(directory + "/")
        ? object.location().toString()
        : directory;
  }

  /**
   * Returns the workload name without its role suffix, or the common prefix if there are several
   * workloads.
   */
  private String deriveClusterName() {
    List<String> names =
        cluster.workloads().stream().map(workload -> workload.object().name()).toList();
    String common = names.get(0);
    for (String name : names) {
      while (!name.startsWith(common)) {
        common = common.substring(0, common.length() - 1);
      }
    }
    String trimmed =
        common.replaceAll(names.size() == 1 ? "-(controller|broker)$" : "[-.0-9]+$", "");
    return trimmed.isEmpty() ? "kafka" : trimmed;
  }

  private void importClusterId(KafkaNode node, Map<String, Object> fields) {
    Optional<String> id = node.formatCommand()
        .clusterId()
        // An unknown image that sets KAFKA_KRAFT_CLUSTER_ID is most likely a copy of Bitnami's
        // image.
        .or(() -> node.environment()
            .knownValue("KAFKA_KRAFT_CLUSTER_ID")
            .filter(text -> !node.image().hasKnownEntrypoint()));
    // Kafka 3.6 and earlier store the canonical spelling of an id. Later releases store it as
    // given.
    boolean isNormalized = node.runsReleaseBefore(Threshold.CLUSTER_ID_AS_TEXT);
    id.filter(text -> isNormalized)
        .flatMap(ClusterIds::canonicalFormIfDifferent)
        .or(() -> id)
        .ifPresent(stored -> fields.put(ImportedCluster.CLUSTER_ID, stored));
  }

  /**
   * Imports a Kafka node's image if the plugin supports it and its Kafka release is known.
   * Otherwise adds a comment that explains why the image was replaced.
   */
  private void importImage(KafkaNode node, Map<String, Object> fields) {
    ImageRef image = node.container().image();
    Optional<KafkaImage> contract = KafkaImage.findIfSupported(image.repository());
    if (contract.isEmpty() || !node.isReleaseKnown()) {
      notes.report(
          Harm.OTHER,
          "The image " + image.text() + " was replaced, because "
              + explainImageReplacement(node, contract),
          VERSION);
      return;
    }
    boolean isDefault = contract.get() == KafkaImage.APACHE
        && Set.of("apache/kafka", "docker.io/apache/kafka").contains(image.repository());
    Map<String, Object> fieldsOfImage = new LinkedHashMap<>();
    if (!isDefault) {
      fieldsOfImage.put("repository", image.repository());
      image.tag().ifPresent(tag -> fieldsOfImage.put("tag", tag));
    }
    image.digest().ifPresent(digest -> fieldsOfImage.put("digest", digest));
    List<String> secrets = node.workload().podSpec().itemsAt("imagePullSecrets").stream()
        .map(secret -> secret.textAt("name"))
        .filter(name -> !name.isEmpty())
        .toList();
    if (!secrets.isEmpty()) {
      fieldsOfImage.put("pullSecrets", secrets);
    }
    fields.put("image", fieldsOfImage);
  }

  private String explainImageReplacement(KafkaNode node, Optional<KafkaImage> contract) {
    String release = cluster.oldestRelease().version();
    String otherRelease = node.isReleaseKnown()
        ? ""
        : " Its tag names no supported release, so " + release
            + " may differ from the old one (KK0005).";
    if (node.container().image().kafkaImageFamily() == KafkaImage.BITNAMI) {
      return "it gets no more updates (KK4013)." + otherRelease;
    }
    if (contract.isEmpty()) {
      return "it is not apache/kafka or confluentinc/cp-kafka." + otherRelease;
    }
    return node.container().image().isMutable()
        ? "its tag names no Kafka release. This is the newest supported release (KK9001)."
        : "its release is not supported. The nearest supported release is " + release
            + " (KK0005).";
  }

  /**
   * Adds a comment for each manifest construct that could not be evaluated and may contain Kafka
   * settings, unless another comment already mentions the construct.
   */
  private void addCommentsForUnresolvedConstructs() {
    if (cluster.nodes().stream().allMatch(node -> node.declaredConfig().isComplete())) {
      return;
    }
    Set<SourceLocation> covered = new HashSet<>(missing.referenceLocations());
    cluster.nodes().stream()
        .flatMap(node -> node.declaredConfig().allProperties().stream())
        .filter(option -> option.value().isEmpty())
        .forEach(option -> covered.add(option.valueLocation()));
    bundle.unresolvedConstructs().stream()
        .filter(unknown -> !covered.contains(unknown.location()))
        .filter(unknown -> !bundle.set().kustomizeOutcome().unresolved().contains(unknown))
        .forEach(
            unknown -> notes.report(Harm.NOT_COMPARED, describeUnresolvedConstruct(unknown), SPEC));
  }

  /** Returns the comment for a construct that could not be evaluated. */
  static String describeUnresolvedConstruct(UnresolvedConstruct construct) {
    return "Could not evaluate %s (%s, KK1015). Compare it with kafka.yaml manually."
        .formatted(construct.description(), construct.location());
  }
}
