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
import io.github.kafkak3s.operations.status.model.Listing;
import io.github.kafkak3s.operations.status.model.ManifestDrift;
import io.github.kafkak3s.operations.status.model.StatusContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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

  /** The kinds that have a query of their own, because the {@code view} role cannot list them. */
  private static final Set<String> RBAC_KINDS = Set.of("Role", "RoleBinding");

  private final StatusContext context;
  private final ClusterQueries queries;
  private final List<FieldDifference> differences = new ArrayList<>();
  private final List<K8sObject> notCompared = new ArrayList<>();
  private final Set<String> unknownKinds = new TreeSet<>();
  private boolean isManualChange;

  private DriftCollector(StatusContext context, ClusterQueries queries) {
    this.context = context;
    this.queries = queries;
  }

  public static ManifestDrift compare(StatusContext context, ClusterQueries queries) {
    return new DriftCollector(context, queries).compareAll();
  }

  private ManifestDrift compareAll() {
    ManifestSet set = context.committed().bundle().set();
    List<K8sObject> roles = new ArrayList<>();
    for (K8sObject committed : set.objects()) {
      if (set.hasUnknownChanges(committed)) {
        continue;
      }
      if (RBAC_KINDS.contains(committed.kind())
          && K8sObject.mayBeSameNamespace(
              committed.namespace(), context.committed().namespace())) {
        roles.add(committed);
      } else if (!isQueried(committed.kind())) {
        notCompared.add(committed);
      } else if (context.isMissing(committed.kind(), committed.name())) {
        differences.add(FieldDifference.ofMissingObject(committed));
      } else {
        context.live().find(committed).ifPresent(live -> compareFields(committed, live));
      }
    }
    if (!roles.isEmpty()) {
      compareRoles(roles);
    }
    ObjectExistenceCheck rest = ObjectExistenceCheck.of(context, queries, notCompared);
    rest.missing().stream().map(FieldDifference::ofMissingObject).forEach(differences::add);
    unknownKinds.addAll(rest.unknownKinds());
    return new ManifestDrift(List.copyOf(differences), isManualChange, unknownKinds);
  }

  private boolean isQueried(String kind) {
    if (OPTIONAL_KINDS.contains(kind)) {
      return queries.queryTime().isPresent() || !context.live().ofKind(kind).isEmpty();
    }
    return QUERIED_KINDS.contains(kind);
  }

  private void compareRoles(List<K8sObject> roles) {
    Listing listing = DetailQueries.toListing("the list of Roles", queries.roles());
    for (K8sObject committed : roles) {
      listing
          .objects()
          .find(committed)
          .ifPresentOrElse(
              live -> compareFields(committed, live), () -> notCompared.add(committed));
      if (listing.coverage() != Listing.Coverage.COMPLETE) {
        unknownKinds.add(committed.kind());
      }
    }
  }

  private void compareFields(K8sObject committed, K8sObject live) {
    Optional<OptionCatalogue> catalogue = context.committed().nodes().stream()
        .findFirst()
        .map(node -> node.declaredConfig().catalogue());
    Function<YamlNode, List<FieldDifference>> from =
        other -> ObjectComparison.findDifferences(committed, other, catalogue);
    if (differences.addAll(from.apply(live.node()))) {
      isManualChange |=
          lastAppliedConfiguration(live).map(from).filter(List::isEmpty).isPresent();
    }
  }

  /** Returns the last applied configuration, which only {@code kubectl apply} records. */
  private static Optional<YamlNode> lastAppliedConfiguration(K8sObject live) {
    return Optional.ofNullable(live.annotations().get(LAST_APPLIED_ANNOTATION))
        .flatMap(text -> YamlReader.readSingleDocument(
            LAST_APPLIED_ANNOTATION, text, YamlLimits.MANIFESTS, new Findings()));
  }
}
