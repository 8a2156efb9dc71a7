package io.github.kafkak3s.compiler.version;

/** The versions of the declared volumes and their rule in the admission policy, oldest first. */
public enum VolumeVersion implements Version {
  FIRST,
  SECOND
}
