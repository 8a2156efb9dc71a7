package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.plan.Change.Action;
import io.github.kafkak3s.compiler.plan.Change.Section;
import io.github.kafkak3s.compiler.plan.Change.Subject;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.transition.ComparisonListener;
import io.github.kafkak3s.compiler.transition.IndexedBundle;
import io.github.kafkak3s.core.diagnostics.CompilerRules;
import io.github.kafkak3s.manifests.bundle.Equivalence;
import io.github.kafkak3s.manifests.bundle.ManifestFile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Collects the changes of each bundle while {@code Transitions} compares the bundles. */
public final class Planner implements ComparisonListener {
  private final Map<String, List<Change>> changesByDirectory = new TreeMap<>();
  private final Map<String, Set<String>> patchedNames = new HashMap<>();
  private final Set<String> directoriesIgnoringDiskSpace = new HashSet<>();
  private final GuaranteeComparison guarantees;

  /** Creates a planner for bundles without patches. */
  public Planner() {
    this(Map.of());
  }

  /** Creates a planner for the bundles that were compiled from the given files, by directory. */
  public Planner(Map<String, KafkaFile> files) {
    this(files, GuaranteeComparison.NONE);
  }

  /** Creates a planner that also lists the guarantees that a change weakens. */
  public Planner(Map<String, KafkaFile> files, GuaranteeComparison guarantees) {
    this.guarantees = guarantees;
    files.forEach((directory, file) -> {
      patchedNames.put(directory, file.spec().patchedNames());
      if (file.spec().value(KafkaSpec.LINT).turnsOff(CompilerRules.UNBOUNDED_RETENTION)) {
        directoriesIgnoringDiskSpace.add(directory);
      }
    });
  }

  /** Returns the changes by bundle directory. A bundle whose files are unchanged has no entry. */
  public Map<String, List<Change>> changesByDirectory() {
    return Collections.unmodifiableMap(changesByDirectory);
  }

  @Override
  public void clusterAdded(String directory, IndexedBundle empty, IndexedBundle after) {
    List<Change> changes = new ArrayList<>();
    changes.add(clusterChange(Section.CLUSTER, Action.ADD, Detail.of("state", "new")));
    // The console shortens long sections, so objects with details, such as their scope, go first.
    new ObjectChanges(empty, after, Set.of())
        .list().stream()
            .sorted(Comparator.comparing(change -> change.details().isEmpty()))
            .forEach(changes::add);
    changes.addAll(new ProgramChanges(empty, after).list());
    changes.addAll(compareContents(empty, after));
    compareDiskSpace(directory, empty, after).ifPresent(changes::add);
    add(directory, changes);
  }

  @Override
  public void clusterRemoved(String directory) {
    Detail removal = Detail.of(
        "state",
        "its manifests are removed, so pruning deletes the brokers that serve its records");
    add(directory, List.of(clusterChange(Section.DELETES_RECORDS, Action.DELETE, removal)));
  }

  @Override
  public void clusterMoved(String directory, String from, String to) {
    Detail move = Detail.changed("directory", Optional.of(from), Optional.of(to));
    add(directory, List.of(clusterChange(Section.CLUSTER, Action.CHANGE, move)));
  }

  @Override
  public void clusterChanged(
      String directory, IndexedBundle before, IndexedBundle after, Set<String> acceptedRuleIds) {
    List<Change> changes = new ArrayList<>(compareContents(before, after));
    changes.addAll(new ClusterChanges(before, after, acceptedRuleIds).list());
    changes.addAll(new NodeChanges(before, after).list());
    compareGuarantees(before, after).ifPresent(changes::add);
    compareDiskSpace(directory, before, after).ifPresent(changes::add);
    changes.addAll(new AgentChanges(before, after).list());
    new ObjectChanges(before, after, patchedNames.getOrDefault(directory, Set.of()))
        .list().stream().map(new RemovedVolumes(before)::classify).forEach(changes::add);
    add(directory, changes);
  }

  /**
   * Lists the files if no effect was found, so that a plan is empty only for equivalent bundles.
   */
  @Override
  public void filesChanged(
      String directory, Map<String, ManifestFile> before, Map<String, ManifestFile> after) {
    if (changesByDirectory.containsKey(directory)) {
      return;
    }
    List<Change> changes = new ArrayList<>();
    for (String file : Keys.union(before, after)) {
      boolean isInBoth = before.containsKey(file) && after.containsKey(file);
      if (!isInBoth || !Equivalence.haveSameObjects(before.get(file), after.get(file))) {
        Action action = Action.of(before.containsKey(file), after.containsKey(file));
        changes.add(Change.named(Section.OBJECTS, action, Subject.FILE, file, List.of()));
      }
    }
    add(directory, changes);
  }

  private Optional<Change> compareGuarantees(IndexedBundle before, IndexedBundle after) {
    if (before.isStopped() || after.isStopped()) {
      return Optional.empty();
    }
    List<Detail> losses = guarantees.describeLosses(before.model(), after.model()).stream()
        .map(sentence -> Detail.of("guarantee", sentence))
        .toList();
    return losses.isEmpty()
        ? Optional.empty()
        : Optional.of(Change.unnamed(Section.GUARANTEES, Action.CHANGE, Subject.CLUSTER, losses));
  }

  private Optional<Change> compareDiskSpace(
      String directory, IndexedBundle before, IndexedBundle after) {
    return directoriesIgnoringDiskSpace.contains(directory) || before.isStopped()
        ? Optional.empty()
        : DiskSpaceChange.between(before, after);
  }

  private static List<Change> compareContents(IndexedBundle before, IndexedBundle after) {
    List<Change> changes = new ArrayList<>(new TopicChanges(before, after).list());
    changes.addAll(new GroupChanges(before.desiredState(), after.desiredState()).list());
    changes.addAll(new AccessChanges(before, after).list());
    changes.addAll(new VolumeChanges(before, after).list());
    changes.addAll(new BackupChanges(before, after).list());
    for (String secret : Keys.onlyIn(after.missingSecretNames(), before.missingSecretNames())) {
      changes.add(Change.named(Section.SECRETS, Action.ADD, Subject.SECRET, secret, List.of()));
    }
    return changes;
  }

  private static Change clusterChange(Section section, Action action, Detail detail) {
    return Change.unnamed(section, action, Subject.CLUSTER, List.of(detail));
  }

  /** Adds changes without duplicates, which arise from comparing both sides of a merge conflict. */
  private void add(String directory, List<Change> changes) {
    if (!changes.isEmpty()) {
      changesByDirectory.merge(
          directory,
          changes,
          (first, second) ->
              Stream.concat(first.stream(), second.stream()).distinct().toList());
    }
  }
}
