package io.github.kafkak3s.manifests.objects;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A container of a pod template. */
public record Container(
    YamlMap node, String name, ImageRef image, List<EnvEntry> env, List<Mount> mounts) {

  /** One entry of a container's {@code env} list. */
  public record EnvEntry(String name, YamlMap node) {
    /** Returns the literal value, or empty if the entry uses {@code valueFrom}. */
    public Optional<String> literal() {
      return node.at("value") instanceof YamlScalar scalar
          ? Optional.of(scalar.textAt())
          : node.at("valueFrom") == null ? Optional.of("") : Optional.empty();
    }

    public SourceLocation location() {
      return node.location();
    }

    /** Returns the location of the value, or of the entry if it has no literal value. */
    public SourceLocation valueLocation() {
      return node.locationOf("value");
    }
  }

  /**
   * One entry of {@code volumeMounts}.
   *
   * @param volume the volume name
   * @param path the mount path, without a trailing slash
   * @param subPath the path inside the volume, or an empty string for the whole volume
   * @param readOnly whether the mount sets {@code readOnly}
   * @param node the YAML of the entry
   */
  public record Mount(String volume, String path, String subPath, boolean readOnly, YamlMap node) {
    public SourceLocation location() {
      return node.location();
    }
  }

  /**
   * Compares only the YAML node, from which the other components derive. The generated methods
   * would visit every variable and mount on each lookup.
   */
  @Override
  public boolean equals(Object other) {
    return other instanceof Container container && node == container.node;
  }

  @Override
  public int hashCode() {
    return node.hashCode();
  }

  static Container of(YamlMap node) {
    List<EnvEntry> env = new ArrayList<>();
    for (YamlMap entry : node.mapsAt("env")) {
      env.add(new EnvEntry(entry.textAt("name"), entry));
    }
    List<Mount> mounts = new ArrayList<>();
    for (YamlMap map : node.mapsAt("volumeMounts")) {
      String path = map.textAt("mountPath");
      if (!path.isEmpty()) {
        mounts.add(new Mount(
            map.textAt("name"),
            path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path,
            map.textAt("subPath").isEmpty() ? map.textAt("subPathExpr") : map.textAt("subPath"),
            map.textAt("readOnly").equals("true"),
            map));
      }
    }
    return new Container(
        node,
        node.textAt("name"),
        ImageRef.parse(node.textAt("image")),
        List.copyOf(env),
        List.copyOf(mounts));
  }

  /** Returns the entries of {@code command}, {@code args} or a hook's command, as written. */
  public List<YamlScalar> commandWords(String... field) {
    return commandWords(node.itemsAt(field));
  }

  static List<YamlScalar> commandWords(List<YamlNode> items) {
    List<YamlScalar> words = new ArrayList<>();
    for (YamlNode item : items) {
      if (item instanceof YamlScalar word) {
        words.add(word);
      }
    }
    return List.copyOf(words);
  }

  /** Returns the entries of {@code command}, followed by the entries of {@code args}. */
  public List<YamlScalar> commandLine() {
    List<YamlScalar> words = new ArrayList<>(commandWords("command"));
    words.addAll(commandWords("args"));
    return List.copyOf(words);
  }

  /** Returns whether this is an init container that keeps running beside the other containers. */
  public boolean isSidecar() {
    return node.textAt("restartPolicy").equals("Always");
  }

  /** Returns the innermost volume mount that contains a path. */
  public Optional<Mount> mountOf(String path) {
    Mount best = null;
    for (Mount mount : mounts) {
      boolean over = path.equals(mount.path())
          || path.startsWith(mount.path().equals("/") ? "/" : mount.path() + "/");
      if (over && (best == null || mount.path().length() > best.path().length())) {
        best = mount;
      }
    }
    return Optional.ofNullable(best);
  }

  /** Returns the location of the {@code env} key, or of the container if there is none. */
  public SourceLocation envLocation() {
    return node.keyLocationOf("env");
  }

  /** Returns the location of the container's first line. */
  public SourceLocation location() {
    return node.location();
  }
}
