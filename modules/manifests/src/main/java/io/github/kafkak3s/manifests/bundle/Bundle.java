package io.github.kafkak3s.manifests.bundle;

import io.github.kafkak3s.core.yaml.YamlWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The generated files of one Kafka cluster.
 *
 * @param directory the name of the bundle's directory inside the output directory
 * @param files the file contents by file name, including {@code kustomization.yaml}
 */
public record Bundle(String directory, SortedMap<String, String> files) {
  /** The name of the file that lists the manifests. It is written last. */
  public static final String KUSTOMIZATION = "kustomization.yaml";

  /**
   * Copies the files into an unmodifiable map.
   *
   * @throws IllegalArgumentException if a name is not a single path segment, or is reserved for
   *     temporary files
   */
  public Bundle {
    files = Collections.unmodifiableSortedMap(new TreeMap<>((Map<String, String>) files));
    requireSinglePathSegment(directory);
    for (String name : files.keySet()) {
      requireSinglePathSegment(name);
    }
  }

  /**
   * Creates a bundle from manifests and adds a kustomization.yaml that lists them. Every file gets
   * the generated-file header, LF line endings and a final newline.
   *
   * @param directory the name of the bundle's directory inside the output directory
   * @param manifests YAML text by file name, with or without the header; must not be empty, since
   *     Kustomize rejects an empty kustomization
   * @throws IllegalArgumentException if there is no manifest, or a manifest is named
   *     kustomization.yaml
   */
  public static Bundle of(String directory, Map<String, String> manifests) {
    if (manifests.isEmpty() || manifests.containsKey(KUSTOMIZATION)) {
      throw new IllegalArgumentException("not the manifests of a bundle: " + manifests.keySet());
    }
    SortedMap<String, String> files = new TreeMap<>();
    for (Map.Entry<String, String> manifest : manifests.entrySet()) {
      files.put(manifest.getKey(), withHeader(manifest.getValue()));
    }
    Map<String, Object> kustomization = new LinkedHashMap<>();
    kustomization.put("apiVersion", "kustomize.config.k8s.io/v1beta1");
    kustomization.put("kind", "Kustomization");
    kustomization.put("resources", new ArrayList<>(files.keySet()));
    files.put(KUSTOMIZATION, withHeader(YamlWriter.write(kustomization)));
    return new Bundle(directory, files);
  }

  private static void requireSinglePathSegment(String name) {
    boolean dots = name.isEmpty() || name.equals(".") || name.equals("..");
    boolean separator =
        name.indexOf('/') >= 0 || name.indexOf('\\') >= 0 || name.indexOf('\0') >= 0;
    if (dots || separator || GeneratedFileMarkers.isTemporary(name)) {
      throw new IllegalArgumentException("not a name for a file or directory: " + name);
    }
  }

  private static String withHeader(String text) {
    String body = text.replace("\r\n", "\n");
    String header = GeneratedFileMarkers.HEADER + "\n";
    return (body.startsWith(header) ? "" : header)
        + body
        + (body.isEmpty() || body.endsWith("\n") ? "" : "\n");
  }
}
