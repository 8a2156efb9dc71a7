package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.render.JarConfigMapRenderer;
import io.github.kafkak3s.compiler.transition.IndexedBundle;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.compiler.version.ProgramVersion;
import io.github.kafkak3s.compiler.version.ReleasedJars;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A change of a program from one known version to another. It identifies the differences in
 * Kubernetes objects that follow from the versions, so that the plan still lists the effects of a
 * user's edit to the same objects.
 */
record ProgramReplacement(BundledProgram program, ProgramVersion from, ProgramVersion to) {
  /** The fields that differ between any two versions. */
  private static final Pattern VERSIONED_FIELD = Pattern.compile(
      ".*\\.(volumes\\[program].*|containers\\[access]|containers\\[provision]\\.\\w+Probe.*)");

  /** The other fields that differ in the versions before {@code FIRST_WATCHER}. */
  private static final Pattern EARLY_FIELD = Pattern.compile(
      "spec\\.(jobTemplate\\.metadata|timeZone|progressDeadlineSeconds)"
          + "|metadata\\.(labels\\.(kafka-k3s|app\\.kubernetes\\.io)/.*|annotations\\..*fluxcd\\.io/force)"
          + "|(.*\\.)?(activeDeadlineSeconds|dnsConfig|initContainers|containers\\[(idle|mover|provision)]|containers\\[restarter]\\.env)");

  /** Returns empty for a modified or unknown jar, which the plan lists as a changed ConfigMap. */
  static Optional<ProgramReplacement> find(
      BundledProgram program, IndexedBundle before, IndexedBundle after) {
    Optional<String> was = firstJarOf(program, before);
    Optional<String> now = firstJarOf(program, after);
    if (was.equals(now)) {
      return Optional.empty();
    }
    Optional<ProgramVersion> from = was.flatMap(jar -> versionOf(program, program.fileName(), jar));
    Optional<ProgramVersion> to = now.flatMap(jar -> versionOf(program, program.fileName(), jar));
    if (from.isEmpty() || to.isEmpty() || from.equals(to)) {
      return Optional.empty();
    }
    return Optional.of(new ProgramReplacement(program, from.get(), to.get()));
  }

  private static Optional<ProgramVersion> versionOf(
      BundledProgram program, String fileName, String base64) {
    return BundledProgram.Jar.decode(fileName, base64)
        .flatMap(jar -> ReleasedJars.versionOf(program, jar));
  }

  /** Returns the first jar of a program in Base64, if the bundle has that program. */
  static Optional<String> firstJarOf(BundledProgram program, IndexedBundle bundle) {
    return bundle.objects().values().stream()
        .filter(object -> object.labels().containsKey(KafkaCluster.CLUSTER_NAME_LABEL))
        .map(object -> object.node().textAt("binaryData", program.fileName()))
        .filter(jar -> !jar.isEmpty())
        .findFirst();
  }

  /** Returns whether an object contains, configures or runs this program. */
  boolean owns(K8sObject object) {
    String cluster = object.labels().get(KafkaCluster.CLUSTER_NAME_LABEL);
    String suffix = switch (program) {
      case BACKUP -> "(.*backup|placement|prune|verify|recover|check|restore)";
      case PROVISION, RESTARTER, NODE -> program.packageName();
    };
    return cluster != null
        && !object.hasKind("StatefulSet")
        && object
            .name()
            .matches(
                Pattern.quote(cluster) + "-" + suffix + "(-program(\\.[0-9]+)?)?(-[0-9a-f]{10})?");
  }

  /** Returns whether an object of the new bundle holds only an unmodified jar of the program. */
  boolean isNewJar(K8sObject object) {
    return object.node().entriesAt("binaryData").size() == 1
        && object.node().entriesAt("data").isEmpty()
        && object.node().entriesAt("binaryData").stream()
            .allMatch(
                jar -> versionOf(program, jar.name(), jar.value().textAt()).isPresent());
  }

  /** Returns whether the versions account for a changed field in an object of this program. */
  boolean explains(String field, K8sObject was, K8sObject now) {
    if (field.startsWith("binaryData.")
        || field.endsWith(JarConfigMapRenderer.JAR_SHA256_ANNOTATION)) {
      return isNewJar(now);
    }
    if (field.endsWith("].command")) {
      return commandsOf(was).equals(commandsOf(now));
    }
    // A name or a reference can differ in its hash.
    return field.equals("metadata.name")
        || field.equals("immutable")
        || field.endsWith("volumes[config].configMap.name")
        || VERSIONED_FIELD.matcher(field).matches()
        || (crosses(ProgramVersion.FIRST_WATCHER) && EARLY_FIELD.matcher(field).matches());
  }

  /**
   * Returns the commands of a workload, without the heap size and the former {@code placement.jar}.
   */
  private static List<String> commandsOf(K8sObject workload) {
    YamlNode job = workload.node().at("spec", "jobTemplate");
    YamlNode owner = job == null ? workload.node() : job;
    return Stream.of("initContainers", "containers")
        .flatMap(field -> owner.mapsAt("spec", "template", "spec", field).stream())
        .flatMap(container -> container.textsAt("command").stream())
        .map(argument -> argument.replaceAll("-Xmx[0-9]+m|:[^:]*/placement\\.jar", ""))
        .toList();
  }

  /** Returns whether exactly one of the two versions is older than the given version. */
  private boolean crosses(ProgramVersion version) {
    return from.isBefore(version) != to.isBefore(version);
  }
}
