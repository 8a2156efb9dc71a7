package io.github.kafkak3s.lint.scope;

import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The objects of one bundle that concern Kafka. An object is out of scope unless the
 * {@link ObjectGraph} of this or another bundle reaches it, or it serves no program at all and one
 * of the {@link Presumptions} holds.
 */
public final class KafkaScope {
  private final ManifestSet set;
  private final Map<K8sObject, Relation> relations = new HashMap<>();
  private final Map<String, Relation> relationsOfFiles = new HashMap<>();
  private final Set<K8sObject> unused = new HashSet<>();
  private final boolean isSyncedWithKafka;

  /**
   * Computes the scope of a bundle.
   *
   * @param tree supplies the usage by other directories; called only if needed
   */
  public KafkaScope(ManifestModel bundle, Supplier<TreeUsage> tree) {
    this.set = bundle.set();
    if (bundle.context().isGenerated()) {
      set.objectsIncludingUnlisted().forEach(object -> relations.put(object, Relation.KAFKA));
      this.isSyncedWithKafka = true;
      return;
    }
    ObjectGraph graph = new ObjectGraph(bundle);
    boolean definesKafka = graph.hasKafka();
    for (K8sObject object : set.ownObjects()) {
      // Reading the tree is expensive, and most bundles with Kafka do not need it.
      boolean isDecided = graph.isKafka(object)
          || object.asWorkload().isPresent()
          || definesKafka && graph.relationOf(object).isEmpty() && Presumptions.namesKafka(object);
      if (!isDecided) {
        tree.get().relationOf(object).ifPresent(relation -> graph.spread(object, relation));
      }
    }
    Presumptions presumptions = new Presumptions(bundle, graph);
    for (K8sObject object : set.objectsIncludingUnlisted()) {
      if (graph.relationOf(object).isPresent()) {
        relations.put(object, graph.relationOf(object).get());
      } else if (presumptions.isMeantForKafka(object)) {
        relations.put(object, Relation.PRESUMED);
      } else {
        unused.add(object);
      }
    }
    boolean isAppliedAsWhole =
        !set.kustomizations().isEmpty() || !set.deployers().isEmpty();
    // A directory that is linted alone is assumed to be part of Kafka's sync.
    this.isSyncedWithKafka = definesKafka
        || set.siblings().isEmpty()
        || isAppliedAsWhole && graph.hasKafka()
        || set.deployers().stream().anyMatch(deployer -> tree.get().syncsKafka(deployer));
  }

  public Relation relationOf(K8sObject object) {
    return relations.getOrDefault(object, Relation.NONE);
  }

  /** Returns whether an object is out of scope and does not serve another program either. */
  public boolean isUnused(K8sObject object) {
    return unused.contains(object);
  }

  /**
   * Returns whether a failure to apply this bundle also keeps a part of Kafka from being applied.
   */
  public boolean isSyncedWithKafka() {
    return isSyncedWithKafka;
  }

  /** Returns the relation of a kustomization, or of a file that cannot be read as objects. */
  public Relation relationOfFile(String file) {
    return relationsOfFiles.computeIfAbsent(file, this::classifyFile);
  }

  private Relation classifyFile(String file) {
    boolean hasKafka =
        set.ownObjects().stream().anyMatch(each -> relationOf(each) == Relation.KAFKA);
    if (set.siblings().isEmpty() || isSyncedWithKafka && hasKafka) {
      return Relation.KAFKA;
    }
    if (Presumptions.mayHideKafka(set, file)) {
      return Relation.PRESUMED;
    }
    boolean buildsClient = set.isReadByKustomize(file)
        && set.objects().stream()
            .anyMatch(
                each -> relationOf(each) != Relation.NONE && Link.podsOf(each).isPresent());
    return buildsClient ? Relation.CLIENT : Relation.NONE;
  }

  /** Returns the number of the bundle's own objects that are out of scope. */
  public int countObjectsLeftOut() {
    return (int) set.ownObjects().stream()
        .filter(each -> relationOf(each) == Relation.NONE)
        .count();
  }
}
