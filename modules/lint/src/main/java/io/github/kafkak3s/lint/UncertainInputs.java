package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.RelatedLocation;
import io.github.kafkak3s.core.diagnostics.RuleCategory;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Lowers an error to a warning if an input that lint cannot read may change the result. */
final class UncertainInputs {

  private final ManifestSet set;
  private final boolean mayChangeKafka;
  private final boolean mayAddNodePools;
  private final Set<SourceLocation> overridable = new HashSet<>();

  UncertainInputs(ManifestModel bundle) {
    this.set = bundle.set();
    this.mayChangeKafka =
        bundle.kafkaWorkloads().stream().map(Workload::object).anyMatch(set::hasUnknownChanges);
    this.mayAddNodePools = !set.hasAllObjectsOfKind("KafkaNodePool")
        && bundle.strimziClusters().stream().anyMatch(each -> each.resources().usesNodePools());
    for (KafkaNode node : bundle.nodes()) {
      node.declaredConfig()
          .overridableProperties()
          .forEach(each -> overridable.add(each.keyLocation()));
    }
  }

  ObjectFinding lowerIfUncertain(ObjectFinding found) {
    Finding finding = found.finding();
    if (finding.severity() != Severity.ERROR || isAboutSourceFile(finding)) {
      return found;
    }
    String prefix = finding.consequence().isEmpty() ? "this" : finding.consequence() + ". This";
    return findUnknownInput(found)
        .map(input -> prefix + " is only a warning, because " + input + " may change the result")
        .map(
            text -> found.withFinding(finding.withSeverity(Severity.WARNING).withConsequence(text)))
        .orElse(found);
  }

  /**
   * A file that Kustomize rejects, or a credential in Git, is an error whatever happens to it
   * later.
   */
  private static boolean isAboutSourceFile(Finding finding) {
    boolean isExposedCredential = finding.impact() == Impact.OTHER
        && RuleCategory.forRuleId(finding.rule().id()) == RuleCategory.SECURITY;
    return isExposedCredential || finding.impact() == Impact.NOT_APPLIED;
  }

  /** Returns whether an error reports a setting that exceeds the brokers of a Strimzi cluster. */
  private static boolean needsMoreStrimziBrokers(ObjectFinding found) {
    boolean isRejectedMinIsr =
        found.ruleId().equals("KK3505") && found.finding().impact() == Impact.CANNOT_RUN;
    return (found.ruleId().equals("KK3006") || isRejectedMinIsr)
        && found
            .object()
            .filter(each -> each.group().equals(StrimziCluster.API_GROUP))
            .isPresent();
  }

  private Optional<String> findUnknownInput(ObjectFinding found) {
    // If Kafka's objects may be renamed, findings about the objects that refer to them are
    // uncertain too.
    if (found
        .object()
        .filter(object -> mayChangeKafka || set.hasUnknownChanges(object))
        .isPresent()) {
      return Optional.of("a part of the kustomization that lint cannot evaluate");
    }
    if (mayAddNodePools && needsMoreStrimziBrokers(found)) {
      return Optional.of("a KafkaNodePool from a chart or a remote resource");
    }
    boolean isOverridable = overridable.contains(found.location())
        || found.finding().related().stream()
            .map(RelatedLocation::location)
            .anyMatch(overridable::contains);
    return isOverridable
        ? Optional.of("unknown lines or arguments after this setting")
        : Optional.empty();
  }
}
