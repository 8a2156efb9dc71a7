package io.github.kafkak3s.compiler.render;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Volume;
import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Defaults;
import io.github.kafkak3s.compiler.cluster.Pool;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.core.yaml.YamlTrees;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Renders the ConfigMaps of a {@link BundledProgram}, each with one jar and its digest. */
public final class JarConfigMapRenderer {
  public static final String JAR_SHA256_ANNOTATION = "kafka-k3s/jar-sha256";

  private static final String MANUAL_REFERENCE =
      "\nSource, permissions and how to verify the SHA-256:"
          + "\nmvn kafka-k3s:explain -Dpage=what-runs-in-your-cluster";

  private JarConfigMapRenderer() {}

  public static String configMapName(Cluster cluster, BundledProgram program) {
    return configMapName(cluster.name(), program);
  }

  public static String configMapName(String clusterName, BundledProgram program) {
    return clusterName + Defaults.NEWEST.jarConfigMapSuffix(program, 1);
  }

  /** Returns the first jar of a program, in the version that a cluster runs. */
  public static BundledProgram.Jar selectJar(Cluster cluster, BundledProgram program) {
    return cluster.defaults().jars(program).get(0);
  }

  /** Returns the ConfigMap of the first jar of a program. */
  public static ConfigMap render(Cluster cluster, BundledProgram program) {
    return render(cluster, configMapName(cluster, program), selectJar(cluster, program));
  }

  private static ConfigMap render(Cluster cluster, String name, BundledProgram.Jar jar) {
    ConfigMap map = ConfigMapRenderer.createConfigMap(cluster, name, Map.of());
    map.getMetadata().getAnnotations().put(JAR_SHA256_ANNOTATION, jar.sha256());
    map.setBinaryData(Map.of(jar.fileName(), jar.base64()));
    return map;
  }

  /**
   * Returns a ConfigMap of a removed agent, without its jar. A pod that has not been replaced yet
   * runs its own copy of the jar, but could not start after a reboot if the ConfigMap were pruned.
   */
  static ConfigMap renderEmpty(Cluster cluster, String name) {
    ConfigMap map = ConfigMapRenderer.createConfigMap(cluster, name, Map.of());
    map.getMetadata()
        .getAnnotations()
        .put(
            "kubernetes.io/description",
            "Only pods with the agent mount this ConfigMap. Once they are gone, you can delete its file and run generate.");
    return map;
  }

  /** Returns the names of a program's ConfigMaps, in the order of its jars. */
  static List<String> configMapNames(Cluster cluster, BundledProgram program) {
    return IntStream.rangeClosed(1, cluster.defaults().jars(program).size())
        .mapToObj(number -> cluster.name() + cluster.defaults().jarConfigMapSuffix(program, number))
        .toList();
  }

  /** Returns the ConfigMaps of all jars of a program except the first. */
  static List<ConfigMap> renderAdditional(Cluster cluster, BundledProgram program) {
    List<BundledProgram.Jar> jars = cluster.defaults().jars(program);
    List<String> names = configMapNames(cluster, program);
    List<ConfigMap> maps = new ArrayList<>();
    for (int index = 1; index < jars.size(); index++) {
      maps.add(render(cluster, names.get(index), jars.get(index)));
    }
    return maps;
  }

  /** Returns the class path of a program, which omits the jars that a manifest names. */
  static String classPath(Cluster cluster, BundledProgram program) {
    return cluster.defaults().classPath(program).stream()
        .map(jar -> MountPaths.PROVISIONER_JAR_DIRECTORY + "/" + jar)
        .collect(Collectors.joining(":"));
  }

  static Volume renderVolume(Cluster cluster, BundledProgram program) {
    return renderVolume(cluster, program, configMapName(cluster, program));
  }

  /**
   * Returns the volume with all jars of a program.
   *
   * @param firstConfigMap the name of the ConfigMap with the first jar
   */
  static Volume renderVolume(Cluster cluster, BundledProgram program, String firstConfigMap) {
    List<String> names = new ArrayList<>(configMapNames(cluster, program));
    names.set(0, firstConfigMap);
    return Volumes.configMapsVolume("program", names);
  }

  /** Returns whether any pod of the cluster runs {@code node.jar}. */
  static boolean needsNodeJar(Cluster cluster) {
    return cluster.pools().stream().anyMatch(pool -> needsNodeJar(cluster, pool));
  }

  /** Returns whether the pods of a pool run any part of {@code node.jar}. */
  public static boolean needsNodeJar(Cluster cluster, Pool pool) {
    return !cluster.agentPartsOf(pool).isEmpty();
  }

  /**
   * Returns the header comment for the manifest file of a program's ConfigMap, or an empty string
   * for any other object.
   */
  static String fileHeaderComment(Map<String, Object> object, LegacyOutputHooks compatibility) {
    if (YamlTrees.valueAt(object, "metadata", "annotations", JAR_SHA256_ANNOTATION) != null
        && object.get("binaryData") instanceof Map<?, ?> data) {
      for (Object key : data.keySet()) {
        String jar = key.toString();
        Optional<String> text = compatibility.jarDescription(jar, describe(jar));
        if (text.isPresent()) {
          return text.get() + MANUAL_REFERENCE;
        }
      }
    }
    return "";
  }

  private static Optional<String> describe(String jar) {
    for (BundledProgram program : BundledProgram.values()) {
      if (jar.startsWith(program.packageName())) {
        String text = "%s %s. It can:\n- %s"
            .formatted(
                program.fileName(), program.access(), String.join("\n- ", program.abilities()));
        return Optional.of(
            jar.equals(program.fileName())
                ? text
                : "This jar is part of %s, which does not fit into one ConfigMap.\n%s"
                    .formatted(program.fileName(), text));
      }
    }
    return Optional.empty();
  }
}
