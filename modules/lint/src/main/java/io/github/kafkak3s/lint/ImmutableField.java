package io.github.kafkak3s.lint;

import io.github.kafkak3s.manifests.objects.JobUpdates;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.Optional;

/**
 * A part of a Kubernetes object that cannot be updated. Help that edits such a part also explains
 * how to apply the edit to a running cluster.
 */
public enum ImmutableField {
  CLAIM_TEMPLATES(
      "The PVC templates of an existing StatefulSet are immutable, so first delete it with --cascade=orphan, which keeps its pods and PVCs"),
  CLAIM(
      "An existing PVC is immutable. Delete it only while it is Pending, because a bound PVC holds data"),
  VOLUME(
      "The location of an existing PersistentVolume is immutable, so declare a new volume. It starts without the data"),
  STORAGE_CLASS(
      "An existing StorageClass is immutable, so first delete it, which does not affect its volumes"),
  SERVICE_NAME(
      "The serviceName of an existing StatefulSet is immutable. To change it, first delete the StatefulSet with --cascade=orphan"),
  JOB_TEMPLATE(
      "The pod template of an existing Job is immutable. To change it, give the Job a new name. It then runs again"),
  CONFIG_DATA(
      "This object has immutable: true. To change its data, rename it and update the references to it");

  private final String note;

  ImmutableField(String note) {
    this.note = note;
  }

  /** Returns a help text with the explanation for this field appended. */
  String appendTo(String help) {
    return help + (help.endsWith("?") ? " " : ". ") + note;
  }

  /**
   * Returns the immutable field that contains a finding, for the fields that any rule may report.
   * For other fields, rules call {@link Reporter.FindingBuilder#edits}.
   */
  static Optional<ImmutableField> containing(ObjectFinding found) {
    if (!found.isInObjectSourceFile()) {
      return Optional.empty();
    }
    K8sObject object = found.object().orElseThrow();
    String pointer = Fingerprint.relativePointerOf(found);
    if (object.hasKind("Job") && pointer.startsWith("/spec/template/")) {
      return new JobUpdates(object).needsManualReplacement()
          ? Optional.of(JOB_TEMPLATE)
          : Optional.empty();
    }
    boolean isData = pointer.startsWith("/data/") || pointer.startsWith("/stringData/");
    return isData && object.node().textAt("immutable").equals("true")
        ? Optional.of(CONFIG_DATA)
        : Optional.empty();
  }
}
