package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.lint.scope.KafkaScope;
import io.github.kafkak3s.lint.scope.Relation;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestRules;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.Set;

/**
 * Decides which findings of a bundle are reported, given the relation of their objects to Kafka.
 */
final class ScopeFilter {
  private static final String UNLISTED_FILE_RULE = "KK9005";
  private static final Set<Impact> FATAL_IMPACTS = Set.of(
      Impact.NOT_APPLIED,
      Impact.RECORDS_LOST,
      Impact.CANNOT_RUN,
      Impact.NEVER_READY,
      Impact.REJECTED);

  private final ManifestModel bundle;
  private final KafkaScope scope;
  private final ObjectIndex objects;

  ScopeFilter(ManifestModel bundle, KafkaScope scope) {
    this.bundle = bundle;
    this.scope = scope;
    this.objects = new ObjectIndex(bundle.set());
  }

  /** Finds the object of a finding. If a patch changes several objects, Kafka's are preferred. */
  ObjectFinding locate(Finding finding, String valueName, K8sObject checkedObject) {
    return objects.toObjectFinding(
        finding, valueName, checkedObject, object -> scope.relationOf(object) == Relation.KAFKA);
  }

  /** Returns whether to report a problem that keeps an object or a file from being applied. */
  boolean reportsSyncFailure(ObjectFinding found) {
    return found.object().filter(bundle.set()::isImported).isEmpty() && isChecked(found);
  }

  /** Returns whether to report any other problem. */
  boolean concernsKafka(ObjectFinding found) {
    Finding finding = found.finding();
    return switch (relationOf(found)) {
      case KAFKA, PRESUMED -> true;
      case ZOOKEEPER ->
        finding.severity() != Severity.INFO && FATAL_IMPACTS.contains(finding.impact());
      case CLIENT ->
        finding.rule().id().equals(UNLISTED_FILE_RULE)
            && found
                .object()
                .filter(bundle.set().kustomizeOutcome().unlistedObjects()::contains)
                .isPresent();
      case NONE -> isBrokenLinkToKafka(found);
    };
  }

  /** Returns whether the object or file of a finding is checked at all. */
  boolean isChecked(ObjectFinding found) {
    return scope.isSyncedWithKafka() || relationOf(found) != Relation.NONE;
  }

  /**
   * Returns whether a rule has connected an unused object with Kafka, such as a Service whose
   * selector just misses the brokers.
   */
  private boolean isBrokenLinkToKafka(ObjectFinding found) {
    return found.object().filter(scope::isUnused).isPresent()
        && found.finding().related().stream()
            .flatMap(related -> objects.objectAtOrPatchedAt(related.location()).stream())
            .map(scope::relationOf)
            .anyMatch(relation -> relation != Relation.NONE && relation != Relation.CLIENT);
  }

  private Relation relationOf(ObjectFinding found) {
    // Text that is not an object is located in the preceding object of its file.
    boolean isAboutFile = found.object().isEmpty()
        || bundle.set().kustomizations().contains(found.object().get())
        || found.finding().rule().equals(ManifestRules.NOT_A_MANIFEST);
    return isAboutFile
        ? scope.relationOfFile(found.location().file())
        : scope.relationOf(found.object().get());
  }

  /** Returns whether a finding is an error that only keeps other programs from being applied. */
  boolean blocksOnlyOtherPrograms(ObjectFinding found) {
    if (found.finding().severity() != Severity.ERROR) {
      return false;
    }
    boolean hasCluster = !bundle.nodes().isEmpty() || !bundle.strimziClusters().isEmpty();
    return switch (found.finding().impact()) {
      case NOT_APPLIED -> !hasCluster;
      case REJECTED -> !concernsKafka(found) || !hasCluster && found.object().isEmpty();
      default -> false;
    };
  }
}
