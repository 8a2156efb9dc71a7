package io.github.kafkak3s.compiler.version;

/** The versions of the generated ValidatingAdmissionPolicy, oldest first. */
public enum AdmissionPolicyVersion implements Version {
  FIRST,
  SECOND,
  THIRD
}
