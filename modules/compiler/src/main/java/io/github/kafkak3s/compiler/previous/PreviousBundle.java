package io.github.kafkak3s.compiler.previous;

import io.github.kafkak3s.compiler.cluster.AgentUse;
import io.github.kafkak3s.compiler.cluster.CommittedTopics;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.cluster.PreviousState;
import io.github.kafkak3s.compiler.cluster.TopicHistory;
import io.github.kafkak3s.compiler.render.AcceptedChanges;
import io.github.kafkak3s.compiler.render.JarConfigMapRenderer;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.core.diagnostics.Memoized;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The committed bundle of one cluster.
 *
 * @param statefulSetFiles the names of the StatefulSets' files, for the pools that are still in
 *     kafka.yaml
 * @param versions empty if none of these pools is committed, so that the cluster is new
 * @param acceptedRuleIds the breaking changes that users have accepted, see {@link AcceptedChanges}
 */
public record PreviousBundle(
    BundleFiles files,
    List<String> statefulSetFiles,
    Optional<OutputVersions> versions,
    PreviousState state,
    String acceptedRuleIds) {
  private static final Pattern ACCEPTED_ENTRY = Pattern.compile("KK[0-9]{4}(-drained)?");

  /**
   * Reads the bundle of a cluster.
   *
   * @param directories the directories of all bundles that kafka.yaml compiles to
   * @throws UnusableBundleException if the bundle is damaged, or a newer plugin generated it
   */
  public static PreviousBundle read(
      KafkaFile file, CommittedBundles committed, Set<String> directories) {
    BundleFiles current = committed.read(file.directory());
    String directory = poolFiles(file, current, "statefulset").isEmpty()
        ? findFormerDirectory(file, committed, directories)
        : file.directory();
    BundleFiles files = directory.equals(file.directory()) ? current : committed.read(directory);
    VersionReader.rejectNewerVersions(files);
    String accepted = readAcceptedRuleIds(files.objectsOfKind("StatefulSet"));
    List<String> setFiles = poolFiles(file, files, "statefulset");
    if (setFiles.isEmpty()) {
      return new PreviousBundle(files, setFiles, Optional.empty(), PreviousState.NONE, accepted);
    }
    for (String name : setFiles) {
      if (!files.valuesAt(name, "kind").contains("StatefulSet")) {
        throw BundleFiles.unreadable(files.locationOf(name), "this file contains no StatefulSet");
      }
    }
    List<K8sObject> sets = files.objectsIn(setFiles);
    List<K8sObject> configMaps = files.objectsIn(poolFiles(file, files, "configmap"));
    StateReader reader = new StateReader(files);
    PreviousState state = new PreviousState(
        reader.readQuorum(sets, configMaps),
        reader.readPlacement(),
        new TopicHistory(
            reader.readTopics(),
            new Memoized<>(() -> readParentTopics(committed, directory)),
            committed::isReverting),
        agentConfigMaps(file, files),
        readAgentUse(sets, configMaps),
        sets.stream()
            .allMatch(set ->
                BundleFiles.annotationOf(set, VersionAnnotations.ASSUMED_FORMED).isPresent()),
        reader.readCipherSuites());
    // A move to another namespace creates a new cluster, which has not been scaled up.
    if (state.quorum().isScaledUp() && !isInNamespaceOf(file, files)) {
      state = PreviousState.NONE;
    }
    OutputVersions versions =
        VersionReader.read(file.name(), files, sets, configMaps, committed.pool());
    return new PreviousBundle(files, setFiles, Optional.of(versions), state, accepted);
  }

  private static AgentUse readAgentUse(List<K8sObject> sets, List<K8sObject> configMaps) {
    if (sets.stream().anyMatch(VersionReader::hasAgent)) {
      return AgentUse.CURRENT;
    }
    boolean isRecorded = configMaps.stream()
        .flatMap(map -> map.node().textAt("data", "format.policy").lines())
        .anyMatch(AgentUse.POLICY_LINE::equals);
    return isRecorded ? AgentUse.FORMER : AgentUse.NEVER;
  }

  private static List<String> agentConfigMaps(KafkaFile file, BundleFiles files) {
    String first = JarConfigMapRenderer.configMapName(file.name(), BundledProgram.NODE);
    return files.objectsOfKind("ConfigMap").stream()
        .map(K8sObject::name)
        .filter(Pattern.compile(Pattern.quote(first) + "(\\.[0-9]+)?").asMatchPredicate())
        .distinct()
        .toList();
  }

  /** The bundle of a renamed or newly introduced environment is still in its former directory. */
  private static String findFormerDirectory(
      KafkaFile file, CommittedBundles committed, Set<String> directories) {
    return committed.obsoleteDirectories(directories).stream()
        .filter(former -> isInNamespaceOf(file, committed.read(former)))
        .findFirst()
        .orElse(file.directory());
  }

  private static boolean isInNamespaceOf(KafkaFile file, BundleFiles files) {
    return files.objectsIn(poolFiles(file, files, "statefulset")).stream()
        .anyMatch(set -> set.namespace().equals(file.metadata().effectiveNamespace()));
  }

  private static List<String> poolFiles(KafkaFile file, BundleFiles files, String kind) {
    return file.spec().value(KafkaSpec.NODE_POOLS).keySet().stream()
        .map(pool -> Pool.objectName(file.name(), pool) + "-" + kind + ".yaml")
        .filter(files.files()::containsKey)
        .toList();
  }

  private static SortedMap<String, CommittedTopics> readParentTopics(
      CommittedBundles committed, String directory) {
    SortedMap<String, CommittedTopics> byId = new TreeMap<>();
    for (ParentCommit parent : committed.parents()) {
      byId.put(parent.id(), parent.read(directory, files -> new StateReader(files).readTopics()));
    }
    return byId;
  }

  /**
   * Returns the longest list of accepted rule ids on the StatefulSets, which differ only after a
   * merge.
   */
  public static String readAcceptedRuleIds(Collection<K8sObject> statefulSets) {
    return statefulSets.stream()
        .flatMap(set -> BundleFiles.annotationOf(set, AcceptedChanges.ANNOTATION_KEY).stream())
        .map(PreviousBundle::requireRuleIds)
        .max(Comparator.comparing(String::length))
        .orElse("");
  }

  private static String requireRuleIds(YamlScalar value) {
    if (!Stream.of(value.text().split(" ", -1)).allMatch(ACCEPTED_ENTRY.asMatchPredicate())) {
      throw BundleFiles.unreadable(
          value.location(), AcceptedChanges.ANNOTATION_KEY + " is not a list of rule ids");
    }
    return value.text();
  }
}
