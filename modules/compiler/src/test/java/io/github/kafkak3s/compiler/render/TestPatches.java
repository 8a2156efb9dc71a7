package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.spec.PatchOperation;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Creates patches, and reads the objects that they were applied to. */
final class TestPatches {
  static final SourceLocation TARGET =
      new SourceLocation("kafka.yaml", 9, 3, "/spec/patches/0/target");

  private TestPatches() {}

  static ObjectPatch parsePatch(String kind, String name, String... operations) {
    List<PatchOperation> list = new ArrayList<>();
    for (String yaml : operations) {
      PatchOperation read = parseOperation(yaml);
      SourceLocation location =
          new SourceLocation("kafka.yaml", 10, 5, "/spec/patches/0/patch/" + list.size());
      list.add(new PatchOperation(location, read.kind(), read.path(), read.from(), read.value()));
    }
    return new ObjectPatch(TARGET, kind, name, list);
  }

  static Map<String, Object> treeOfFile(List<RenderedObject> objects, String fileName) {
    return objects.stream()
        .filter(object -> object.fileName().equals(fileName))
        .findFirst()
        .orElseThrow()
        .tree();
  }

  private static PatchOperation parseOperation(String yaml) {
    Object tree = Trees.parseYaml(yaml);
    String kind = (String) Trees.valueAt(tree, "op");
    String from = (String) Trees.valueAt(tree, "from");
    return new PatchOperation(
        SourceLocation.ofFile("kafka.yaml"),
        PatchOperation.Kind.valueOf(kind.toUpperCase(Locale.ROOT)),
        (String) Trees.valueAt(tree, "path"),
        from == null ? "" : from,
        Trees.valueAt(tree, "value"));
  }
}
