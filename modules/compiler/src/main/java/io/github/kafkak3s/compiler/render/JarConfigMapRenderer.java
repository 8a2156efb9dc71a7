package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Volume;
import io.github.kafkak3s.compiler.cluster.BundledProgram;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.core.yaml.YamlTrees;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Renders the ConfigMap of a {@link BundledProgram}, which holds only the jar and its digest. */
public final class JarConfigMapRenderer {
  public static final String JAR_SHA256_ANNOTATION = "kafka-k3s/jar-sha256";

  private JarConfigMapRenderer() {}

  public static String configMapName(Cluster cluster, BundledProgram program) {
    return cluster.name() + "-" + program.packageName() + "-program";
  }

  /**
   * Returns the jar that a cluster runs. This is the jar of an earlier plugin release if the
   * committed bundle still uses it, and the current jar otherwise.
   */
  public static BundledProgram.Jar selectJar(Cluster cluster, BundledProgram program) {
    BundledProgram.Jar kept = cluster.defaults().releasedJars().get(program);
    return kept == null ? program.jar() : kept;
  }

  public static ConfigMap render(Cluster cluster, BundledProgram program) {
    BundledProgram.Jar jar = selectJar(cluster, program);
    ConfigMap map =
        ConfigMapRenderer.createConfigMap(cluster, configMapName(cluster, program), Map.of());
    map.getMetadata().getAnnotations().put(JAR_SHA256_ANNOTATION, jar.sha256());
    map.setBinaryData(Map.of(program.fileName(), jar.base64()));
    return map;
  }

  /** Returns the ConfigMaps of all jars of a program except the first. */
  static List<ConfigMap> renderAdditional(Cluster cluster, BundledProgram program) {
    return program == BundledProgram.BACKUP && !cluster.defaults().keepsFirstBackupJar()
        ? List.of(render(cluster, BundledProgram.PLACEMENT))
        : List.of();
  }

  /**
   * Returns the volume with all jars of a program.
   *
   * @param firstConfigMap the name of the ConfigMap with the first jar
   */
  static Volume renderVolume(Cluster cluster, BundledProgram program, String firstConfigMap) {
    List<String> names = new ArrayList<>(List.of(firstConfigMap));
    renderAdditional(cluster, program)
        .forEach(map -> names.add(map.getMetadata().getName()));
    if (names.size() == 1) {
      return Volumes.configMapVolume("program", firstConfigMap);
    }
    List<?> sources =
        names.stream().map(name -> Map.of("configMap", Map.of("name", name))).toList();
    return Volumes.createVolume("program", "projected", Map.of("sources", sources));
  }

  /** Returns whether any pod of the cluster runs {@code node.jar}. */
  static boolean needsNodeJar(Cluster cluster) {
    return cluster.pools().stream().anyMatch(pool -> needsNodeJar(cluster, pool));
  }

  /** Returns whether the pods of a pool run any part of {@code node.jar}. */
  public static boolean needsNodeJar(Cluster cluster, Pool pool) {
    return FormatScript.runsFormatGuard(cluster, pool)
        || Probes.runsReadinessAgent(cluster, pool)
        || cluster.security().isPresent();
  }

  /**
   * Returns the header comment for the manifest file of a program's ConfigMap, or an empty string
   * for any other object.
   */
  static String fileHeaderComment(Map<String, Object> object) {
    if (YamlTrees.valueAt(object, "metadata", "annotations", JAR_SHA256_ANNOTATION) == null) {
      return "";
    }
    for (BundledProgram program : BundledProgram.values()) {
      if (YamlTrees.valueAt(object, "binaryData", program.fileName()) != null) {
        return program.description()
            + "\nSource, permissions and how to verify the SHA-256:"
            + "\nmvn kafka-k3s:explain -Dpage=what-runs-in-your-cluster";
      }
    }
    return "";
  }
}
