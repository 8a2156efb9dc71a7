package io.github.kafkak3s.compiler.version;

import java.util.List;
import java.util.Map;

/**
 * The versions of a bundle's parts. A committed bundle keeps them, so that a plugin upgrade alone
 * changes no file and restarts no pod.
 *
 * @param initialLevel the defaults version with which the cluster was first deployed
 * @param provisioner the version of the provisioner, which is also defined if the bundle has none
 * @param releasedJars the committed jars that the bundle keeps instead of the plugin's own jars
 * @param hasEarlyFormatGuard whether the bundle adopts {@link Feature#FORMAT_GUARD} as soon as that
 *     restarts no pod
 * @param hasAgent whether the Kafka pods may run {@code node.jar}
 */
public record OutputVersions(
    Level level,
    Level initialLevel,
    ProgramVersion provisioner,
    AdmissionPolicyVersion admissionPolicy,
    VolumeVersion volumes,
    Map<BundledProgram, ReleasedProgram> releasedJars,
    boolean hasEarlyFormatGuard,
    boolean hasAgent) {
  public boolean has(Feature feature) {
    return !predates(feature) && allows(feature);
  }

  /** Returns whether a feature came with a later version. */
  public boolean predates(Feature feature) {
    return !feature.isIn(of(feature.part()));
  }

  /** Returns false for a feature that no upgrade would bring, because of {@link #hasAgent}. */
  public boolean allows(Feature feature) {
    return feature.appliesWithAgent(hasAgent);
  }

  public OutputVersions withAgent(boolean isEnabled) {
    return new OutputVersions(
        level,
        initialLevel,
        provisioner,
        admissionPolicy,
        volumes,
        releasedJars,
        hasEarlyFormatGuard,
        isEnabled);
  }

  /** Returns the version of a part. For a missing part, returns the version that it would get. */
  public Version of(Part part) {
    return switch (part) {
      case PODS -> level;
      case FIRST_DEPLOYMENT -> initialLevel;
      case NODE_JAR -> ofJars(BundledProgram.NODE);
      case PROVISIONER -> provisioner;
      case BACKUP -> ofJars(BundledProgram.BACKUP);
      case RESTARTER -> ofJars(BundledProgram.RESTARTER);
      case ADMISSION_POLICY -> admissionPolicy;
      case DECLARED_VOLUMES -> volumes;
    };
  }

  /** Returns the version of the {@link #jars} of a program. */
  public ProgramVersion ofJars(BundledProgram program) {
    ReleasedProgram kept = releasedJars.get(program);
    return kept == null ? program.builtVersion() : kept.version();
  }

  /** Returns the jars of a program that the cluster runs. */
  public List<BundledProgram.Jar> jars(BundledProgram program) {
    ReleasedProgram kept = releasedJars.get(program);
    if (kept != null) {
      return kept.jars();
    }
    boolean isEmbedded = program == BundledProgram.NODE && predates(Feature.PROGRAM_CONFIG_MAPS);
    return isEmbedded ? List.of(BundledProgram.embeddedNodeJar()) : program.jars();
  }
}
