package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.List;
import java.util.Optional;

/**
 * A finding together with the Kubernetes objects that it refers to. This type is used only while a
 * bundle is being checked.
 *
 * @param valueName the name of the affected value, such as a Kafka config property, if the rule
 *     provided it
 * @param host the affected host name, if the rule provided it
 * @param object the object that contains the finding's location
 * @param sourceObject the object as written in the source file, before an overlay renamed it or
 *     moved the value into another object
 * @param location the location in the bundle. The finding itself may instead point to the source
 *     that the value was generated from
 * @param canonicalFinding the finding that suppressions and baselines are matched against in place
 *     of this finding. It is either the first of several merged findings, or this finding at its
 *     location before a patch was applied
 * @param key the fingerprint key, which does not change when lines move, or an empty string if the
 *     finding is only counted
 * @param messageWithoutNote the rule's message, if {@link #withKustomizationNote} extended it
 */
record ObjectFinding(
    Finding finding,
    String valueName,
    String host,
    Optional<K8sObject> object,
    Optional<K8sObject> sourceObject,
    SourceLocation location,
    Optional<ObjectFinding> canonicalFinding,
    String key,
    Optional<String> messageWithoutNote) {

  /** Creates a finding that is located in the bundle itself. */
  ObjectFinding(
      Finding finding, String about, Optional<K8sObject> object, Optional<K8sObject> written) {
    this(
        finding,
        about,
        "",
        object,
        written,
        finding.location(),
        Optional.empty(),
        "",
        Optional.empty());
  }

  ObjectFinding withFinding(Finding newFinding) {
    return new ObjectFinding(
        newFinding,
        valueName,
        host,
        object,
        sourceObject,
        location,
        canonicalFinding,
        key,
        messageWithoutNote);
  }

  ObjectFinding withHost(String name) {
    return new ObjectFinding(
        finding,
        valueName,
        name,
        object,
        sourceObject,
        location,
        canonicalFinding,
        key,
        messageWithoutNote);
  }

  ObjectFinding withFingerprintKey() {
    return new ObjectFinding(
        finding,
        valueName,
        host,
        object,
        sourceObject,
        location,
        canonicalFinding,
        Fingerprint.key(canonical()),
        messageWithoutNote);
  }

  /** Returns the finding that suppressions and baselines are matched against. */
  ObjectFinding canonical() {
    return canonicalFinding.orElse(this);
  }

  /**
   * Returns a copy of this finding that is matched against suppressions and baselines as if it were
   * the given finding.
   */
  ObjectFinding withCanonicalFinding(ObjectFinding other) {
    boolean isFirst = location.equals(other.location) && valueName.equals(other.valueName);
    return new ObjectFinding(
        finding,
        valueName,
        host,
        object,
        sourceObject,
        location,
        isFirst ? Optional.empty() : Optional.of(other),
        key,
        messageWithoutNote);
  }

  /** Returns whether the finding is located in the object's own file and not in a patch. */
  boolean isInObjectSourceFile() {
    return sourceObject.isPresent()
        && object.isPresent()
        && sourceObject.get().equals(object.get().beforeKustomize())
        && sourceObject.get().file().equals(location.file());
  }

  /** Returns a copy whose message states that it applies to the output of a kustomization. */
  ObjectFinding withKustomizationNote(String kustomization) {
    return new ObjectFinding(
        finding.withMessage(finding.message() + " (in the output of " + kustomization + ")"),
        valueName,
        host,
        object,
        sourceObject,
        location,
        canonicalFinding,
        key,
        Optional.of(finding.message()));
  }

  /**
   * Returns a deduplication key that consists of the rule, location and message. Object names and
   * namespaces that Kustomize changed are replaced by their original values in the message.
   */
  String keyIgnoringRenames() {
    String message = messageWithoutNote.orElseGet(finding::message);
    if (object.isPresent()) {
      K8sObject now = object.get();
      K8sObject before = now.beforeKustomize();
      message = restoreOriginalName(message, "", now.name(), "", before.name());
      message = restoreOriginalName(message, "", now.namespace(), "/", before.namespace());
      message = restoreOriginalName(message, ".", now.namespace(), "", before.namespace());
    }
    return finding.rule().id() + "\n" + finding.location() + "\n" + message;
  }

  private static String restoreOriginalName(
      String text, String prefix, String currentName, String suffix, String originalName) {
    return currentName.isEmpty() || currentName.equals(originalName)
        ? text
        : text.replace(
            prefix + currentName + suffix,
            originalName.isEmpty() ? "" : prefix + originalName + suffix);
  }

  String ruleId() {
    return finding.rule().id();
  }

  /** Returns whether two findings may refer to the same named value and host. */
  boolean mayReferToSameValue(ObjectFinding other) {
    return mayBeEqual(valueName, other.valueName) && mayBeEqual(host, other.host);
  }

  private static boolean mayBeEqual(String one, String other) {
    return one.isEmpty() || other.isEmpty() || one.equals(other);
  }

  /** Returns a key that is equal for all findings with the same file, line and JSON pointer. */
  Object valueKey() {
    SourceLocation at = finding.location();
    return List.of(at.file(), at.line(), at.pointer());
  }

  /**
   * Returns the Service name within the finding's host name, if the host has the form
   * {@code <pod>.<service>} or {@code <pod>.<service>.<namespace>.svc…}. Returns an empty string
   * for any other host.
   */
  Object serviceKey() {
    List<String> labels = List.of(host.split("\\."));
    boolean isServiceName = labels.indexOf("svc") == 2;
    return labels.size() < 2 || isServiceName ? "" : labels.get(1);
  }

  /**
   * Returns a key that is equal for all findings about the same object, or the same file if there
   * is no object.
   */
  Object objectKey() {
    return object.isPresent() ? object.get().node() : finding.location().file();
  }
}
