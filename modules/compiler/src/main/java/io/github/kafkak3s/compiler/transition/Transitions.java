package io.github.kafkak3s.compiler.transition;

import static io.github.kafkak3s.core.diagnostics.TransitionRules.BROKER_REMOVED;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.CLUSTER_ID_CHANGE;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.NODE_ID_CHANGE;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.REFORMAT_LEFT_ON;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.ROLLING_RESTART;
import static io.github.kafkak3s.core.diagnostics.TransitionRules.SECRET_NEEDED;

import io.github.kafkak3s.compiler.previous.BundleFiles;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.previous.Move;
import io.github.kafkak3s.compiler.previous.UnusableBundleException;
import io.github.kafkak3s.compiler.previous.VersionReader;
import io.github.kafkak3s.compiler.render.AcceptedChanges;
import io.github.kafkak3s.compiler.transition.IndexedBundle.LocatedString;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogues;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the compiled bundles with the committed bundles and reports changes that are unsafe for
 * a running cluster.
 */
public final class Transitions {
  private static final String MOVED_DIRECTORY_MESSAGE =
      "the manifests of this cluster have moved from %s to a new directory. If you "
          + "delete the old Argo CD Application or Flux Kustomization too early, the "
          + "brokers are deleted with it, so follow these steps in order. (1) %s the old "
          + "directory, and commit. (2) Create an Application or Kustomization for the new "
          + "directory. (3) Once it is Synced or Ready, delete the old Application or "
          + "Kustomization";
  private static final String MOVED_OUTPUT_MESSAGE =
      "the manifests of this cluster have moved from %s to %s. The move itself does not change Kafka. "
          + "Do not delete the Argo CD Application or Flux Kustomization, because the brokers can be "
          + "deleted with it. After the merge, change its path to the new directory. Until then, it "
          + "deploys no further changes";
  private static final String EXPLAIN_GITOPS_COMMAND = "mvn kafka-k3s:explain -Dpage=gitops";
  private static final String EXPLAIN_ENVIRONMENTS_COMMAND =
      "mvn kafka-k3s:explain -Dpage=environments";

  private final CommittedBundles committed;
  private final BreakingChanges breaking;
  private final OptionCatalogues catalogues;
  private final String directory;
  private final ComparisonListener listener;
  private final RemovedObjects removed = new RemovedObjects();
  private Optional<Integer> keptMinIsr = Optional.empty();
  private Optional<String> formerDirectory = Optional.empty();

  private Transitions(
      CommittedBundles committed,
      Bundle bundle,
      Set<String> accepted,
      OptionCatalogues catalogues,
      Findings findings,
      ComparisonListener listener) {
    // File names start with the cluster name. If none starts with the directory name, the directory
    // must be named after an environment.
    boolean isEnvironment = bundle.manifestFiles().keySet().stream()
        .noneMatch(name -> name.startsWith(bundle.directory() + "-"));
    this.committed = committed;
    this.breaking =
        new BreakingChanges(isEnvironment ? bundle.directory() : "", accepted, findings);
    this.catalogues = catalogues;
    this.directory = bundle.directory();
    this.listener = listener;
  }

  /**
   * Reports unsafe changes. The findings point to lines in the committed manifests.
   *
   * @param committed the bundles that the clusters are running
   * @param bundles the newly compiled bundles
   * @param accepted the rule ids that the user accepts
   * @param findings receives unaccepted changes and errors in reading committed files
   */
  public static BundleChanges compareBundles(
      CommittedBundles committed, List<Bundle> bundles, Set<String> accepted, Findings findings) {
    return compareBundles(committed, bundles, accepted, findings, ComparisonListener.NONE);
  }

  /** Reports unsafe changes, and passes the compared bundles to a listener. */
  public static BundleChanges compareBundles(
      CommittedBundles committed,
      List<Bundle> bundles,
      Set<String> accepted,
      Findings findings,
      ComparisonListener listener) {
    try {
      return compareReadableBundles(committed, bundles, accepted, findings, listener);
    } catch (UnusableBundleException e) {
      findings.add(e.finding());
      return new BundleChanges(Set.of(), Map.of(), Map.of(), Map.of(), Map.of());
    }
  }

  private static BundleChanges compareReadableBundles(
      CommittedBundles committed,
      List<Bundle> bundles,
      Set<String> accepted,
      Findings findings,
      ComparisonListener listener) {
    OptionCatalogues catalogues = new OptionCatalogues();
    Set<String> added = new TreeSet<>();
    Map<String, Integer> minIsr = new TreeMap<>();
    Map<String, List<ManualStep>> steps = new TreeMap<>();
    Map<String, String> deletions = new TreeMap<>();
    Map<String, String> news = new TreeMap<>();
    Set<String> present = bundles.stream().map(Bundle::directory).collect(Collectors.toSet());
    Set<String> obsolete = new TreeSet<>(committed.obsoleteDirectories(present));
    for (Bundle bundle : bundles) {
      String directory = bundle.directory();
      Transitions transitions =
          new Transitions(committed, bundle, accepted, catalogues, findings, listener);
      if (!transitions.compareWithCommitted(bundle, present)) {
        added.add(directory);
      }
      transitions.formerDirectory.ifPresent(obsolete::remove);
      transitions.keptMinIsr.ifPresent(kept -> minIsr.put(directory, kept));
      if (!transitions.breaking.steps().isEmpty()) {
        steps.put(directory, transitions.breaking.steps());
      }
      if (!transitions.removed.deleteCommand().isEmpty()) {
        deletions.put(directory, transitions.removed.deleteCommand());
      }
      if (!transitions.breaking.newlyAcceptedRuleIds().isEmpty()) {
        news.put(directory, String.join(" ", transitions.breaking.newlyAcceptedRuleIds()));
      }
    }
    for (String directory : obsolete) {
      if (!committed.hasFile(directory, Bundle.KUSTOMIZATION)
          && committed.read(directory).files().containsKey(Bundle.KUSTOMIZATION)) {
        listener.clusterRemoved(directory);
      }
    }
    return new BundleChanges(added, minIsr, steps, deletions, news);
  }

  /** Compares one bundle, and returns whether its cluster was already committed. */
  private boolean compareWithCommitted(Bundle bundle, Set<String> currentDirectories) {
    BundleFiles previous = committed.read(directory);
    BundleFiles compiled = previous.withFiles(bundle.manifestFiles());
    if (previous.files().isEmpty()) {
      List<String> former = committed.obsoleteDirectories(currentDirectories);
      IndexedBundle after = indexCompiled(compiled);
      boolean isOnlyOne = currentDirectories.size() == 1
          && after.namespacedClusterName().endsWith("/" + bundle.directory());
      boolean hasMoved = compareWithFormerDirectories(former, after, isOnlyOne);
      if (!hasMoved) {
        listener.clusterAdded(directory, emptyBundle(), after);
        addStepsForNewCluster(after);
      }
      return hasMoved;
    }
    committed.moveOf(directory).ifPresent(this::reportMove);
    boolean isSame = true;
    if (!previous.hasSameObjects(compiled)) {
      IndexedBundle after = indexCompiled(compiled);
      for (IndexedBundle side : IndexedBundle.ofEachSide(previous, catalogues)) {
        isSame &= compareClusterVersions(side, after);
      }
      if (!isSame) {
        listener.clusterRemoved(directory);
        listener.clusterAdded(directory, emptyBundle(), after);
      }
    }
    if (!previous.files().equals(compiled.files())) {
      listener.filesChanged(directory, previous.files(), compiled.files());
    }
    return isSame;
  }

  private void reportMove(Move move) {
    breaking.addStep(
        BROKER_REMOVED,
        MOVED_OUTPUT_MESSAGE.formatted(move.from(), move.to()),
        EXPLAIN_GITOPS_COMMAND);
    listener.clusterMoved(directory, move.from(), move.to());
  }

  private void addStepsForNewCluster(IndexedBundle after) {
    new VolumeTransitions(emptyBundle(), after, breaking).checkChanges();
    addCreateSecretsSteps("", Set.of(), after);
  }

  private IndexedBundle emptyBundle() {
    return indexCompiled(new BundleFiles(committed.displayNameOf(directory), Map.of()));
  }

  private IndexedBundle indexCompiled(BundleFiles files) {
    return IndexedBundle.ofEachSide(files, catalogues).get(0);
  }

  /**
   * Adds manual steps for the Secrets that must be created.
   *
   * @param when the prefix of each instruction. It is "before you deploy this change" for a running
   *     cluster, whose rolling update would otherwise stall, and empty for a new cluster, whose
   *     namespace does not exist yet
   */
  private void addCreateSecretsSteps(
      String when, Set<String> existingSecrets, IndexedBundle after) {
    Set<String> secrets = new TreeSet<>(after.missingSecretNames());
    secrets.removeAll(existingSecrets);
    // Listener certificates get their own steps, because they are issued externally and the secrets
    // goal does not write them.
    Set<String> issued = after.listenerCertificateSecretNames();
    issued.retainAll(secrets);
    secrets.removeAll(issued);
    for (String secret : issued) {
      breaking.addStep(
          SECRET_NEEDED,
          ("%screate the Secret \"%s\" with the TLS certificate and key of the external "
                  + "listener, unless that Secret already exists")
              .formatted(when, secret),
          "kubectl -n %s create secret tls %s --cert=tls.crt --key=tls.key"
              .formatted(after.namespacedClusterName().replaceFirst("/.*", ""), secret));
    }
    if (!secrets.isEmpty()) {
      breaking.addStep(new ManualStep(
          SECRET_NEEDED,
          "%screate the required Secrets (%s), unless they already exist"
              .formatted(when, String.join(", ", secrets)),
          "mvn kafka-k3s:secrets" + breaking.environmentOption(),
          !existingSecrets.isEmpty()));
    }
  }

  /**
   * Compares the new bundle with a committed bundle in another directory. A cluster's directory
   * changes when the cluster becomes an environment or its environment is renamed.
   *
   * @param isOnlyOne whether kafka.yaml has no environments, in which case a single leftover bundle
   *     is treated as this cluster under its old name
   */
  private boolean compareWithFormerDirectories(
      List<String> directories, IndexedBundle after, boolean isOnlyOne) {
    Optional<IndexedBundle> other = Optional.empty();
    for (String directory : directories) {
      BundleFiles files = committed.read(directory);
      if (!files.files().isEmpty()) {
        List<IndexedBundle> sides = IndexedBundle.ofEachSide(files, catalogues);
        IndexedBundle before = sides.get(0);
        if (before.namespacedClusterName().equals(after.namespacedClusterName())) {
          breaking.addStep(
              BROKER_REMOVED,
              MOVED_DIRECTORY_MESSAGE.formatted(
                  committed.displayNameOf(directory), firstMoveInstruction(directory, after)),
              EXPLAIN_ENVIRONMENTS_COMMAND);
          formerDirectory = Optional.of(directory);
          listener.clusterMoved(this.directory, directory, this.directory);
          return sides.stream().allMatch(side -> compareClusterVersions(side, after));
        }
        other = Optional.of(before);
      }
    }
    return other.isPresent()
        && directories.size() == 1
        && isOnlyOne
        && compareClusterVersions(other.get(), after);
  }

  /** Returns the verbs of the first step, which also moves the public CA certificate, if any. */
  private String firstMoveInstruction(String formerDirectory, IndexedBundle after) {
    String name = after.namespacedClusterName().replaceFirst(".*/", "") + "-ca.crt";
    return committed.hasFile(formerDirectory, name)
        ? "Move " + name + " to the new directory, delete"
        : "Delete";
  }

  /** Compares two versions of a bundle, and returns whether they describe the same cluster. */
  private boolean compareClusterVersions(IndexedBundle before, IndexedBundle after) {
    Set<String> acceptedIds = new TreeSet<>(
        AcceptedChanges.newlyAcceptedIds(before.acceptedRuleIds(), after.acceptedRuleIds()));
    breaking.markAcceptedInManifests(acceptedIds);
    if (!before.namespacedClusterName().isEmpty()
        && !before.namespacedClusterName().equals(after.namespacedClusterName())) {
      breaking.reportChange(
          BROKER_REMOVED,
          before.statefulSets().values().iterator().next().location(),
          "renaming cluster \"%s\" to \"%s\" creates a new cluster with empty disks. All records stay on the old disks"
              .formatted(before.namespacedClusterName(), after.namespacedClusterName()),
          "set metadata.name and metadata.namespace back to their previous values. If you want "
              + "a second cluster, use a separate kafka.yaml and outputDirectory");
      addStepsForNewCluster(after);
      return false;
    }
    compareClusterId(before, after);
    before.nodes().forEach((pod, node) -> {
      Optional<LocatedString> was = node.nodeIdProperty().map(IndexedBundle::toLocatedString);
      Optional<LocatedString> now = Optional.ofNullable(after.nodes().get(pod))
          .flatMap(KafkaNode::nodeIdProperty)
          .map(IndexedBundle::toLocatedString);
      if (was.isPresent()
          && now.isPresent()
          && !now.get().text().equals(was.get().text())) {
        breaking.reportStoredValueChange(
            NODE_ID_CHANGE,
            was.get().location(),
            ("the node.id of pod %s changes from %s to %s. Kafka does not start on a disk that was"
                    + " formatted with another node id")
                .formatted(pod, was.get().text(), now.get().text()),
            "set firstNodeId of the pod's node pool back to its previous value",
            "node id");
      }
    });
    boolean cannotGrow = new QuorumTransitions(before, after, breaking).reportUnsafeChanges();
    warnIfReformatStaysSet(before, after);
    new VolumeTransitions(before, after, breaking).checkChanges();
    new StatefulSetTransitions(before, after, breaking).checkChanges();
    ScalingTransitions scaling = new ScalingTransitions(before, after, breaking);
    scaling.checkRemovedBrokers();
    new BrokerTransitions(before, after, breaking).checkChanges();
    ImmutableSettings kept = new ImmutableSettings(before, after, breaking);
    if (!cannotGrow) {
      new ReplicationTransitions(before, after, breaking).checkChanges();
      kept.checkChanges();
    }
    keptMinIsr = kept.findRetainedMinIsr();
    if (!cannotGrow) {
      new ListenerTransitions(before, after, breaking).checkChanges();
    }
    new TopicTransitions(before, after, committed, formerDirectory.orElse(directory), breaking)
        .checkChanges();
    new ReadinessTransitions(before, after, breaking).check();
    new OffsetRetentionChange(before, after, breaking).check();
    new UserTransitions(before, after, breaking).checkChanges();
    new BackupTransitions(before, after, breaking).checkChanges();
    addCreateSecretsSteps("before you deploy this change, ", before.missingSecretNames(), after);
    removed.collectRemovals(before, after, breaking);
    if (!cannotGrow) {
      scaling.addReplicaMoveSteps();
    }
    checkLeftoverProvisioningJob(before, after);
    acceptedIds.addAll(breaking.newlyAcceptedRuleIds());
    acceptedIds.remove(AcceptedChanges.DRAINED_REMOVAL);
    listener.clusterChanged(directory, before, after, acceptedIds);
    return true;
  }

  /**
   * Adds a manual step to delete a leftover provisioning Job, which {@code kubectl apply} does not
   * prune. Such a Job may exist as long as any StatefulSet has a defaults version that used a Job.
   */
  private void checkLeftoverProvisioningJob(IndexedBundle before, IndexedBundle after) {
    boolean isChanged =
        !before.desiredState().isEmpty() && !stateLinesOf(before).equals(stateLinesOf(after));
    boolean mayHaveJob = Stream.of(before, after)
            .flatMap(side -> side.objects().values().stream())
            .noneMatch(object -> object.hasKind("Job"))
        && after.statefulSets().values().stream()
            .anyMatch(set -> !Feature.NO_PROVISIONING_JOB.isIn(VersionReader.levelOf(set)));
    if (isChanged && mayHaveJob) {
      String[] identity = after.namespacedClusterName().split("/", 2);
      breaking.addStep(
          ROLLING_RESTART,
          ("if you deploy with \"kubectl apply\", delete the finished Job that applied the"
                  + " previous topics and users. Otherwise, that Job would not run again if you "
                  + "revert this change. To delete it, run kubectl -n %s delete job -l "
                  + "kafka-k3s/cluster=%s")
              .formatted(identity[0], identity[1]));
    }
  }

  private static Set<String> stateLinesOf(IndexedBundle bundle) {
    return bundle.desiredState().lines().stream().map(StateLine::text).collect(Collectors.toSet());
  }

  private void compareClusterId(IndexedBundle before, IndexedBundle after) {
    Set<String> now = new TreeSet<>();
    after.clusterIds().forEach(fact -> now.add(fact.text()));
    before.clusterIds().stream()
        .filter(was -> !now.isEmpty() && !now.contains(was.text()))
        .findFirst()
        .ifPresent(was -> breaking.reportStoredValueChange(
            CLUSTER_ID_CHANGE,
            was.location(),
            ("the cluster id changes from %s to %s. Kafka does not start on a disk that was "
                    + "formatted with another cluster id")
                .formatted(was.text(), String.join(", ", now)),
            "if the cluster has already run with the old id, keep that id by setting spec.clusterId to "
                + was.text(),
            "cluster id"));
  }

  /**
   * Warns if {@code reformat} stays set. It is meant for one lost disk and should be removed in the
   * next change.
   */
  private void warnIfReformatStaysSet(IndexedBundle before, IndexedBundle after) {
    before.podsAllowedToReformat().forEach((pod, was) -> {
      if (after.podsAllowedToReformat().containsKey(pod)) {
        breaking.reportChange(
            REFORMAT_LEFT_ON,
            was.location(),
            ("pod %s is still listed in spec.reformat, which allows it to format an empty disk. If"
                    + " the pod loses its disk again, it starts with an empty disk without any warning")
                .formatted(pod),
            "remove the pod from spec.reformat once it is ready and its replicas are in sync");
      }
    });
    after.podsAllowedToReformat().forEach((pod, now) -> {
      if (!before.podsAllowedToReformat().containsKey(pod)) {
        breaking.addStep(
            REFORMAT_LEFT_ON,
            ("once the replicas of pod %s are in sync, remove the pod from spec.reformat and"
                    + " run the generate goal again. While the pod is listed there, it formats any "
                    + "empty disk without warning")
                .formatted(pod));
      }
    });
  }

  /** Returns whether the change of a StatefulSet restarts its running pods. */
  public static boolean changesPodTemplate(K8sObject before, K8sObject after) {
    return !haveEqualValuesAt(before.node(), after.node(), "spec", "template");
  }

  /** Returns whether two objects have equal values at a path, or both have none. */
  static boolean haveEqualValuesAt(YamlNode before, YamlNode after, String... path) {
    YamlNode was = before.at(path);
    YamlNode now = after.at(path);
    return was == null || now == null
        ? was == now
        : Objects.equals(YamlTrees.toSortedTree(was), YamlTrees.toSortedTree(now));
  }
}
