package io.github.kafkak3s.compiler;

import io.github.kafkak3s.compiler.cluster.AdmissionPolicyVersion;
import io.github.kafkak3s.compiler.cluster.CommittedQuorumState;
import io.github.kafkak3s.compiler.cluster.Defaults;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.legacy.ReleasedJars;
import io.github.kafkak3s.compiler.render.DefaultsAnnotation;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.transition.CommittedBundles;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.manifests.bundle.GeneratedFileMarkers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The committed StatefulSets of one cluster, limited to the pools that are still in kafka.yaml.
 * They are used to find the bundle's defaults version and to predict pod restarts.
 *
 * @param texts the StatefulSet manifests by file name, without the generated-file header
 * @param provisioner the manifest of the provisioner's Job or Deployment; empty if there is neither
 * @param backup the manifests for backup and restore by file name, with the generated-file header
 * @param configMaps all ConfigMap manifests of the bundle
 * @param admissionPolicy the version of the committed admission policy, or the current version if
 *     the bundle has no policy
 * @param quorum the KRaft quorum that the pods are configured with
 * @param acceptedRuleIds the breaking changes that users have accepted
 */
record CommittedStatefulSets(
    Map<String, String> texts,
    String provisioner,
    Map<String, String> backup,
    List<String> configMaps,
    AdmissionPolicyVersion admissionPolicy,
    CommittedQuorumState quorum,
    String acceptedRuleIds) {
  private static final String PROVISION_JOB_SUFFIX = "-provision-job.yaml";
  private static final String PROVISION_DEPLOYMENT_SUFFIX = "-provision-deployment.yaml";
  private static final String STATEFUL_SET_SUFFIX = "-statefulset.yaml";
  private static final String CONFIG_MAP_SUFFIX = "-configmap.yaml";
  private static final String HEADER = GeneratedFileMarkers.HEADER + "\n";
  private static final Comparator<Defaults> OLDEST_FIRST =
      Comparator.comparing(Defaults::level).thenComparing(Defaults::initialLevel);

  /**
   * Finds the committed StatefulSets of a cluster. If the cluster's environment was renamed or
   * newly introduced, the StatefulSets are still in the previous output directory, so that
   * directory is searched too.
   *
   * @param directories the directories of all bundles that kafka.yaml compiles to
   */
  static CommittedStatefulSets of(
      KafkaFile file, CommittedBundles committed, Set<String> directories) {
    CommittedStatefulSets sets = readDirectory(file.directory(), file, committed);
    if (sets.texts().isEmpty()) {
      for (String former : committed.obsoleteDirectories(directories)) {
        CommittedStatefulSets before = readDirectory(former, file, committed);
        before
            .texts()
            .values()
            .removeIf(text -> !namespaceOf(text).equals(file.metadata().effectiveNamespace()));
        if (!before.texts().isEmpty()) {
          return before;
        }
      }
    }
    return sets;
  }

  private static CommittedStatefulSets readDirectory(
      String directory, KafkaFile file, CommittedBundles committed) {
    Map<String, String> texts = new TreeMap<>();
    List<String> configMaps = new ArrayList<>();
    String cluster = file.name();
    String provisioner = committed
        .readGeneratedFile(directory, cluster + PROVISION_DEPLOYMENT_SUFFIX)
        .or(() -> committed.readGeneratedFile(directory, cluster + PROVISION_JOB_SUFFIX))
        .map(CommittedStatefulSets::withoutHeader)
        .orElse("");
    committed
        .readGeneratedFile(directory, cluster + "-provision" + CONFIG_MAP_SUFFIX)
        .ifPresent(configMaps::add);
    committed
        .readGeneratedFile(directory, cluster + "-provision-program" + CONFIG_MAP_SUFFIX)
        .ifPresent(configMaps::add);
    for (String pool : file.spec().value(KafkaSpec.NODE_POOLS).keySet()) {
      String object = Pool.objectName(cluster, pool);
      String name = object + STATEFUL_SET_SUFFIX;
      committed
          .readGeneratedFile(directory, name)
          .ifPresent(text -> texts.put(name, withoutHeader(text)));
      committed.readGeneratedFile(directory, object + CONFIG_MAP_SUFFIX).ifPresent(configMaps::add);
    }
    List<String> allConfigMaps = committed.readConfigMaps(directory);
    CommittedQuorumState quorum = CommittedQuorumReader.read(
        configMaps,
        allConfigMaps,
        texts.values(),
        committed.adoptsCurrentDefaults(),
        TopicHistoryReader.read(committed, directory));
    String namespace = file.metadata().effectiveNamespace();
    boolean isOther = quorum.isScaledUp()
        && texts.values().stream().noneMatch(text -> namespaceOf(text).equals(namespace));
    // If a scaled-up cluster moves to another namespace, discard its committed quorum, because the
    // move creates a new cluster.
    return new CommittedStatefulSets(
        texts,
        provisioner,
        committed.readFilesNamed(directory, name -> isBackupFile(cluster, name)),
        allConfigMaps,
        committed
            .readGeneratedFile(directory, cluster + "-validatingadmissionpolicy.yaml")
            .map(AdmissionPolicyVersion::ofManifest)
            .orElse(AdmissionPolicyVersion.CURRENT),
        isOther ? CommittedQuorumState.NONE : quorum,
        committed.acceptedRuleIds(file.directory(), directory));
  }

  private static String withoutHeader(String text) {
    return text.substring(Math.min(HEADER.length(), text.length()));
  }

  /**
   * Returns the defaults version that the committed bundle was generated with. If the StatefulSets
   * have different versions, which only happens after a merge, the oldest version is used.
   */
  Optional<Defaults> defaults() {
    return texts.values().stream()
        .map(DefaultsAnnotation::parseDefaults)
        .min(OLDEST_FIRST)
        .map(defaults -> ReleasedJars.keepIn(
            defaults.withQuorum(quorum).withAdmissionPolicy(admissionPolicy),
            configMaps,
            provisioner));
  }

  /** Returns whether the compiled files add or change a StatefulSet. */
  boolean areChangedBy(Map<String, String> compiled) {
    return compiled.entrySet().stream()
        .filter(file -> file.getKey().endsWith(STATEFUL_SET_SUFFIX))
        .anyMatch(file -> !file.getValue().equals(texts.get(file.getKey())));
  }

  /**
   * Returns whether the compiled files would restart every pod; false if this cannot be determined.
   */
  boolean allPodsRestartWith(Map<String, String> compiled) {
    for (Map.Entry<String, String> set : texts.entrySet()) {
      String now = compiled.get(set.getKey());
      Object was = parsePodTemplate(set.getValue());
      if (was == null || now.equals(set.getValue()) || was.equals(parsePodTemplate(now))) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether the compiled files contain the committed provisioner unchanged. */
  boolean hasSameProvisioner(Map<String, String> compiled) {
    return compiled.containsValue(provisioner);
  }

  /** Returns whether the compiled files neither add nor change an object for backup or restore. */
  boolean hasSameBackup(String cluster, Map<String, String> compiled) {
    return compiled.entrySet().stream()
        .filter(file -> isBackupFile(cluster, file.getKey()))
        .allMatch(file -> (HEADER + file.getValue()).equals(backup.get(file.getKey())));
  }

  private static boolean isBackupFile(String cluster, String name) {
    return name.endsWith("-cronjob.yaml")
        || name.startsWith(cluster + "-backup-")
        || name.startsWith(cluster + "-restore-");
  }

  private static String namespaceOf(String text) {
    return parseFirstDocument(text)
        .map(set -> set.textAt("metadata", "namespace"))
        .orElse("");
  }

  private static Object parsePodTemplate(String text) {
    return parseFirstDocument(text)
        .map(set -> set.at("spec", "template"))
        .map(YamlTrees::toSortedTree)
        .orElse(null);
  }

  private static Optional<YamlNode> parseFirstDocument(String text) {
    List<YamlNode> documents = YamlReader.readAll("", text, YamlLimits.MANIFESTS, new Findings());
    return documents.stream().findFirst();
  }
}
