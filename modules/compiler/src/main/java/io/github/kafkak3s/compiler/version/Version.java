package io.github.kafkak3s.compiler.version;

/** A version of one {@link Part} of a bundle. The output of a released version never changes. */
public sealed interface Version
    permits Level, ProgramVersion, AdmissionPolicyVersion, VolumeVersion {
  int ordinal();

  /** Returns the one-based number of this version, as bundles and plans show it. */
  default int number() {
    return ordinal() + 1;
  }
}
