package io.github.kafkak3s.compiler.version;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Moves bundles to newer versions. Only this class knows which versions are the newest. */
public final class Upgrades {
  private static final Level NEWEST_LEVEL = last(Level.values());

  /** The versions of a new cluster. */
  public static final OutputVersions NEWEST = newestFormedWith(NEWEST_LEVEL);

  private Upgrades() {}

  /** Returns the newest versions for a cluster that was first deployed with the given defaults. */
  public static OutputVersions newestFormedWith(Level initialLevel) {
    return new OutputVersions(
        NEWEST_LEVEL,
        initialLevel,
        BundledProgram.PROVISION.builtVersion(),
        last(AdmissionPolicyVersion.values()),
        last(VolumeVersion.values()),
        Map.of(),
        true,
        true);
  }

  static ProgramVersion newestProgramVersion() {
    return last(ProgramVersion.values());
  }

  public static boolean isOutdated(OutputVersions versions, Part part) {
    return !versions.of(part).equals(NEWEST.of(part));
  }

  /** Returns whether the plugin has a newer agent that needs no newer defaults version. */
  public static boolean hasAgentUpdate(OutputVersions versions) {
    return versions.has(Feature.AGENT_DIGEST) && isOutdated(versions, Part.NODE_JAR);
  }

  /**
   * Returns the newest defaults version that one rolling update can safely reach.
   *
   * <p>Brokers at version 6 load {@code node.jar} directly from their pool's ConfigMap. Version 8
   * removes the jar from that ConfigMap, so a container that restarted before its pod was replaced
   * could not start. A bundle at version 6 therefore first moves to version 7, in which each pod
   * keeps a copy of the jar.
   */
  public static Level newestLevelReachableFrom(Level committed) {
    return committed == Level.READINESS_AGENT ? Level.CERTIFICATE_RELOAD : NEWEST_LEVEL;
  }

  /** Moves to the next defaults version, with the programs that it requires. */
  public static OutputVersions toNextLevel(OutputVersions from) {
    Level next = Level.ofNumber(from.level().number() + 1);
    return Feature.NO_PROVISIONING_JOB.isIn(next)
        ? upgrade(from, next, Set.of(Part.NODE_JAR, Part.PROVISIONER, Part.BACKUP))
        : upgrade(from, next, Set.of(Part.NODE_JAR));
  }

  /** Upgrades some parts, and keeps the defaults version. */
  public static OutputVersions toNewest(OutputVersions from, Part... parts) {
    return upgrade(from, from.level(), Set.of(parts));
  }

  public static OutputVersions withEarlyFormatGuard(OutputVersions from) {
    return new OutputVersions(
        from.level(),
        from.initialLevel(),
        from.provisioner(),
        from.admissionPolicy(),
        from.volumes(),
        from.releasedJars(),
        true,
        from.hasAgent());
  }

  private static OutputVersions upgrade(OutputVersions from, Level level, Set<Part> parts) {
    Map<BundledProgram, ReleasedProgram> kept = new HashMap<>(from.releasedJars());
    kept.keySet().removeIf(program -> parts.contains(program.part()));
    return new OutputVersions(
        level,
        from.initialLevel(),
        parts.contains(Part.PROVISIONER) ? NEWEST.provisioner() : from.provisioner(),
        parts.contains(Part.ADMISSION_POLICY) ? NEWEST.admissionPolicy() : from.admissionPolicy(),
        parts.contains(Part.DECLARED_VOLUMES) ? NEWEST.volumes() : from.volumes(),
        Map.copyOf(kept),
        from.hasEarlyFormatGuard(),
        from.hasAgent());
  }

  private static <T> T last(T[] versions) {
    return versions[versions.length - 1];
  }
}
