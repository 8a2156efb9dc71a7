package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.RelatedLocation;
import io.github.kafkak3s.core.diagnostics.RuleCategory;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.KafkaNodeConfig;
import io.github.kafkak3s.manifests.nodes.NodeProperty;
import java.util.HashSet;
import java.util.Set;

/**
 * Marks the errors in settings that Kafka never reads as effects of KK4005. Such an error does not
 * stop the cluster yet, but it will as soon as Kafka reads the settings.
 */
final class UnreadSettings {
  private static final String CAUSE = "KK4005";

  /** The categories whose rules check the settings, as opposed to the Kubernetes objects. */
  private static final Set<RuleCategory> CATEGORIES =
      Set.of(RuleCategory.QUORUM, RuleCategory.OPTIONS, RuleCategory.IMAGE, RuleCategory.NETWORK);

  private static final Set<Impact> FAILURES =
      Set.of(Impact.CANNOT_RUN, Impact.CANNOT_REPLICATE, Impact.NEVER_READY, Impact.CANNOT_SERVE);

  private final Set<SourceLocation> unread = new HashSet<>();

  UnreadSettings(ManifestModel bundle) {
    Set<SourceLocation> read = new HashSet<>();
    for (KafkaNode node : bundle.firstNodePerWorkload()) {
      addLocations(node.declaredConfig(), node.ignoresDeclaredConfig() ? unread : read);
    }
    // Workloads can share a ConfigMap.
    unread.removeAll(read);
  }

  private static void addLocations(KafkaNodeConfig config, Set<SourceLocation> locations) {
    locations.add(config.locationForMissingProperty());
    for (NodeProperty setting : config.allProperties()) {
      if (setting.isExplicit()) {
        locations.add(setting.keyLocation());
        locations.add(setting.valueLocation());
        locations.add(setting.definitionLocation());
      }
    }
  }

  ObjectFinding deferIfUnread(ObjectFinding found) {
    Finding finding = found.finding();
    if (unread.isEmpty()
        || found.ruleId().equals(CAUSE)
        || !FAILURES.contains(finding.impact())
        || !CATEGORIES.contains(RuleCategory.forRuleId(found.ruleId()))) {
      return found;
    }
    boolean isUnread = unread.contains(found.location())
        || finding.related().stream().map(RelatedLocation::location).anyMatch(unread::contains);
    if (!isUnread) {
      return found;
    }
    return found.withFinding(finding
        .causedBy(CAUSE)
        .withImpact(Impact.OTHER)
        .withConsequence("once Kafka reads these settings, " + finding.consequence()));
  }
}
