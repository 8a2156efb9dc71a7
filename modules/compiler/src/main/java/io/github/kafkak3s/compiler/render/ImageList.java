package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.core.kubernetes.ImageRegistries;
import io.github.kafkak3s.core.yaml.YamlTrees;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** Collects the images used by Kubernetes objects, for pre-pulling and air-gapped installs. */
public final class ImageList {
  private static final List<String> CONTAINER_LIST_FIELDS =
      List.of("containers", "initContainers", "ephemeralContainers");

  private final SortedSet<String> references = new TreeSet<>();

  private ImageList() {}

  /**
   * Returns the fully qualified images of all containers and image volumes in the objects, sorted
   * and without duplicates.
   */
  public static List<String> collectFrom(Collection<?> trees) {
    ImageList list = new ImageList();
    list.visit(trees);
    return List.copyOf(list.references);
  }

  /**
   * Expands an image reference as a container runtime does: {@code nginx} becomes
   * {@code docker.io/library/nginx:latest}.
   */
  static String qualifyReference(String reference) {
    String registry = ImageRegistries.registryOf(reference);
    String rest = registry.isEmpty() ? reference : reference.substring(registry.length() + 1);
    if (registry.isEmpty() || registry.equals("index.docker.io")) {
      registry = "docker.io";
    }
    if (registry.equals("docker.io") && !rest.contains("/")) {
      rest = "library/" + rest;
    }
    boolean hasVersion = rest.contains("@") || rest.lastIndexOf(':') > rest.lastIndexOf('/');
    return registry + "/" + rest + (hasVersion ? "" : ":latest");
  }

  private void visit(Object tree) {
    if (tree instanceof Map<?, ?> map) {
      for (String key : CONTAINER_LIST_FIELDS) {
        collectImages(map.get(key), "image");
      }
      collectImages(map.get("volumes"), "image", "reference");
      visit(map.values());
    } else if (tree instanceof Collection<?> items) {
      for (Object item : items) {
        visit(item);
      }
    }
  }

  private void collectImages(Object items, String... path) {
    if (items instanceof Collection<?> list) {
      for (Object item : list) {
        if (YamlTrees.valueAt(item, path) instanceof String reference && !reference.isBlank()) {
          references.add(qualifyReference(reference.strip()));
        }
      }
    }
  }
}
