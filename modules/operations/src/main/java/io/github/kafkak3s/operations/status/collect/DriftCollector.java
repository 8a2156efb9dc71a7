package io.github.kafkak3s.operations.status.collect;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.kafka.OptionCatalogue;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.operations.kubectl.ClusterQueries;
import io.github.kafkak3s.operations.status.model.FieldDifference;
import io.github.kafkak3s.operations.status.model.ManifestDrift;
import io.github.kafkak3s.operations.status.model.StatusContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Compares the live objects with the committed manifests. */
public final class DriftCollector {
  private static final String LAST_APPLIED_ANNOTATION =
      "kubectl.kubernetes.io/last-applied-configuration";

  /** The resource kinds that {@code status} always queries. */
  private static final Set<String> QUERIED_KINDS =
      Set.of("StatefulSet", "ConfigMap", "Service", "PodDisruptionBudget");

  /**
   * The resource kinds that may be missing from output that was saved for an older plugin version.
   */
  private static final Set<String> OPTIONAL_KINDS =
      Set.of("Deployment", "NetworkPolicy", "ServiceAccount");

  private DriftCollector() {}

  public static ManifestDrift compare(StatusContext context, ClusterQueries queries) {
    List<FieldDifference> all = new ArrayList<>();
    List<K8sObject> others = new ArrayList<>();
    boolean isByHand = false;
    Optional<OptionCatalogue> catalogue = context.committed().nodes().stream()
        .findFirst()
        .map(node -> node.declaredConfig().catalogue());
    ManifestSet set = context.committed().bundle().set();
    for (K8sObject committed : set.objects()) {
      boolean isQueried = QUERIED_KINDS.contains(committed.kind())
          || OPTIONAL_KINDS.contains(committed.kind())
              && (queries.queryTime().isPresent()
                  || !context.live().ofKind(committed.kind()).isEmpty());
      if (set.hasUnknownChanges(committed)) {
        continue;
      }
      if (!isQueried) {
        others.add(committed);
        continue;
      }
      Optional<K8sObject> live = context.live().find(committed);
      if (live.isPresent()) {
        Function<YamlNode, List<FieldDifference>> from =
            other -> ObjectComparison.findDifferences(committed, other, catalogue);
        List<FieldDifference> found = from.apply(live.get().node());
        all.addAll(found);
        isByHand |= !found.isEmpty()
            && lastAppliedConfiguration(live.get())
                .map(from)
                .filter(List::isEmpty)
                .isPresent();
      } else if (context.isMissing(committed.kind(), committed.name())) {
        all.add(FieldDifference.ofMissingObject(committed));
      }
    }
    ObjectExistenceCheck rest = ObjectExistenceCheck.of(context, queries, others);
    rest.missing().stream().map(FieldDifference::ofMissingObject).forEach(all::add);
    return new ManifestDrift(List.copyOf(all), isByHand, rest.unknownKinds());
  }

  /** Returns the last applied configuration, which only {@code kubectl apply} records. */
  private static Optional<YamlNode> lastAppliedConfiguration(K8sObject live) {
    return Optional.ofNullable(live.annotations().get(LAST_APPLIED_ANNOTATION))
        .flatMap(text -> YamlReader.readSingleDocument(
            LAST_APPLIED_ANNOTATION, text, YamlLimits.MANIFESTS, new Findings()));
  }
}
