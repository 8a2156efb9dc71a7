package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.core.yaml.YamlWriter;
import io.github.kafkak3s.manifests.bundle.CanonicalOrder;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A Kubernetes object that is ready to be written.
 *
 * @param fileName the output file name, without a directory
 * @param tree the object as maps, lists and scalars; quantities are strings
 * @param patchTarget the name by which patches refer to the object, which has no hash suffix
 * @param header the text of the comment above the object, or an empty string
 */
public record RenderedObject(
    String fileName,
    Map<String, Object> tree,
    ObjectOrigin origin,
    String patchTarget,
    String header) {
  /** Returns a copy with another value in a top-level field. */
  public RenderedObject withField(String name, Object value) {
    Map<String, Object> changed = new LinkedHashMap<>(tree);
    changed.put(name, value);
    return new RenderedObject(fileName, changed, origin, patchTarget, header);
  }

  public String toYaml() {
    StringBuilder comment = new StringBuilder();
    header.lines().forEach(line -> comment.append("# " + line + "\n"));
    return comment + YamlWriter.write(CanonicalOrder.sortKeys(tree));
  }
}
