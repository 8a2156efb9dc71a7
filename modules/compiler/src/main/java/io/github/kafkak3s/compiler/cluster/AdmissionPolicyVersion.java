package io.github.kafkak3s.compiler.cluster;

/** The versions of the generated ValidatingAdmissionPolicy, oldest first. */
public enum AdmissionPolicyVersion {
  /** Has no finalizer, and is deleted together with the other manifests. */
  FIRST,

  /** Knows the cluster's pods, but neither their roles nor whether they are being drained. */
  SECOND,

  CURRENT;

  /** Returns the version of a committed policy, given the text of its manifest. */
  public static AdmissionPolicyVersion ofManifest(String text) {
    return of(text.contains("\n  finalizers:\n"), text);
  }

  /** Returns the version of a policy, given any text that contains its CEL expressions. */
  public static AdmissionPolicyVersion of(boolean hasFinalizers, String expressions) {
    if (!hasFinalizers) {
      return FIRST;
    }
    return expressions.contains("kafka-k3s/draining") ? CURRENT : SECOND;
  }
}
