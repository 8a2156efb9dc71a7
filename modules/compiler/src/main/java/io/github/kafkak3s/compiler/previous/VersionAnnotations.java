package io.github.kafkak3s.compiler.previous;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.render.Annotations;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.version.AdmissionPolicyVersion;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.compiler.version.Feature;
import io.github.kafkak3s.compiler.version.Level;
import io.github.kafkak3s.compiler.version.OutputVersions;
import io.github.kafkak3s.compiler.version.ProgramVersion;
import io.github.kafkak3s.compiler.version.Version;
import io.github.kafkak3s.compiler.version.VolumeVersion;
import io.github.kafkak3s.core.yaml.YamlTrees;
import java.util.Map;

/**
 * The annotations that record the versions of a bundle, by which an older plugin also refuses it.
 * They are not on pod templates, so changing them restarts no pod.
 */
public final class VersionAnnotations {
  /** On the StatefulSets, from defaults version 2. */
  public static final String DEFAULTS = "kafka-k3s/defaults";

  public static final String FORMED_WITH = "kafka-k3s/formed-with-defaults";

  /** On the StatefulSets of a cluster whose bundles have all had {@code bootstrap: false}. */
  public static final String ASSUMED_FORMED = "kafka-k3s/assumed-formed";

  /** On the StatefulSets of a cluster without the agent, with the value {@code false}. */
  public static final String AGENT = "kafka-k3s/agent";

  /** On the ConfigMap of a program's first jar, in versions after {@link ProgramVersion#MEMORY}. */
  public static final String PROGRAM = "kafka-k3s/program-version";

  /** Reserved for admission policies after {@link AdmissionPolicyVersion#THIRD}. */
  public static final String POLICY = "kafka-k3s/policy-version";

  /** On the declared volumes, from their second version. */
  public static final String VOLUME = "kafka-k3s/volume-version";

  private VersionAnnotations() {}

  /** Adds the annotations that belong on an already patched object. */
  public static void addTo(Map<String, Object> object, Cluster cluster, OutputVersions versions) {
    if (versions.level() != Level.INITIAL && "StatefulSet".equals(object.get("kind"))) {
      add(object, DEFAULTS, versions.level());
      if (versions.initialLevel() != versions.level()) {
        add(object, FORMED_WITH, versions.initialLevel());
      }
      if (isAssumedFormed(cluster, versions)) {
        Annotations.addIfAbsent(object, ASSUMED_FORMED, "true");
      }
      if (!versions.hasAgent()) {
        Annotations.addIfAbsent(object, AGENT, "false");
      }
    }
    if (versions.volumes() != VolumeVersion.FIRST
        && "PersistentVolume".equals(object.get("kind"))) {
      add(object, VOLUME, versions.volumes());
    }
    for (BundledProgram program : BundledProgram.values()) {
      if (YamlTrees.valueAt(object, "binaryData", program.fileName()) != null
          && ProgramVersion.MEMORY.isBefore(versions.ofJars(program))) {
        add(object, PROGRAM, versions.ofJars(program));
      }
    }
  }

  /**
   * Reused disks show that a cluster has formed, whereas a {@code bootstrap: false} may be
   * inherited or copied.
   */
  private static boolean isAssumedFormed(Cluster cluster, OutputVersions versions) {
    return versions.has(Feature.ASSUMED_FORMATION)
        && cluster.previous().mayBeUnformed()
        && !cluster.spec().value(KafkaSpec.BOOTSTRAP)
        && versions.initialLevel() == Level.INITIAL
        && cluster.spec().existingLogDir().isEmpty();
  }

  private static void add(Map<String, Object> object, String key, Version version) {
    Annotations.addIfAbsent(object, key, Integer.toString(version.number()));
  }
}
