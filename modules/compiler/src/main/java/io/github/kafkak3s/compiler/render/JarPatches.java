package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.spec.PatchOperation;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps users' patches working, however many jars a program has. */
final class JarPatches {
  private static final Pattern ADDITIONAL_CONFIG_MAP =
      Pattern.compile("(ConfigMap/.+-program)\\.[0-9]+");

  private static final String FILE_MODE_POINTER = "/spec/template/spec/volumes/%s/%s/defaultMode";

  private JarPatches() {}

  /**
   * Returns whether an object is the ConfigMap of an additional jar, and a patch targets the
   * program's first ConfigMap or the ConfigMap of the former {@code placement.jar}.
   *
   * @param object the kind and name of the object, such as {@code ConfigMap/kafka-backup-program.2}
   * @param target the target of the patch, in the same format
   */
  static boolean inherits(String object, String target) {
    Matcher name = ADDITIONAL_CONFIG_MAP.matcher(object);
    return name.matches()
        && name.group(1).equals(target.replaceFirst("-placement-program$", "-backup-program"));
  }

  /** Returns the operations to inherit. Added files must not be repeated in a projected volume. */
  static List<PatchOperation> inheritedOperations(ObjectPatch patch) {
    return patch.operations().stream()
        .filter(operation -> operation.path().startsWith("/metadata/"))
        .filter(operation -> operation.kind() != PatchOperation.Kind.TEST)
        .toList();
  }

  /** Redirects a change of the file mode if the program's volume has become a projected volume. */
  static PatchOperation forProjectedVolume(PatchOperation operation, YamlNode object) {
    List<YamlMap> volumes = object.mapsAt("spec", "template", "spec", "volumes");
    for (int index = 0; index < volumes.size(); index++) {
      YamlMap volume = volumes.get(index);
      if (volume.textAt("name").equals("program")
          && volume.get("projected").isPresent()
          && operation.path().equals(FILE_MODE_POINTER.formatted(index, "configMap"))) {
        return new PatchOperation(
            operation.location(),
            operation.kind(),
            FILE_MODE_POINTER.formatted(index, "projected"),
            operation.from(),
            operation.value());
      }
    }
    return operation;
  }
}
