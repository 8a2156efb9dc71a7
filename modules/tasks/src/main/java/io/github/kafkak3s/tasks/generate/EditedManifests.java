package io.github.kafkak3s.tasks.generate;

import io.github.kafkak3s.compiler.Compilation;
import io.github.kafkak3s.compiler.SourceMap;
import io.github.kafkak3s.compiler.version.BundledProgram;
import io.github.kafkak3s.compiler.version.ReleasedJars;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.core.yaml.YamlSource;
import io.github.kafkak3s.manifests.bundle.FileState;
import io.github.kafkak3s.manifests.bundle.OutputComparison.ComparedFile;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Maps edits in generated files back to the kafka.yaml fields that should be changed instead. */
final class EditedManifests {
  private EditedManifests() {}

  /**
   * Returns where each edited value was generated from, in file order. Each result is the location
   * of a kafka.yaml field or the path of a copied file.
   *
   * @param output the output directory, relative to the project
   * @param prefix the prefix that the console adds to project-relative paths
   */
  static List<String> findEditedFields(
      String output, String prefix, Compilation compilation, List<ComparedFile> drift) {
    Set<String> fields = new LinkedHashSet<>();
    for (ComparedFile item : drift) {
      if (item.state() != FileState.EDITED) {
        continue;
      }
      String name = item.name().substring(output.length() + 1);
      String source = compilation.extraManifestSources().get(name);
      if (source != null) {
        fields.add(prefix + source);
        continue;
      }
      compilation.sourceMaps().forEach((directory, sourceMap) -> {
        if (name.startsWith(directory + "/")) {
          forEachEditLocation(
              item, sourceMap, location -> fields.add(formatLocation(prefix, location)));
        }
      });
    }
    return List.copyOf(fields);
  }

  /** Passes the kafka.yaml location of each edited value in a generated file to the consumer. */
  private static void forEachEditLocation(
      ComparedFile item, SourceMap origins, Consumer<SourceLocation> locationConsumer) {
    Findings faults = new Findings();
    Optional<YamlNode> committed = readCommitted(item);
    Optional<YamlNode> compiled = YamlReader.readSingleDocument(
        item.name(), item.compiledText(), YamlLimits.MANIFESTS, faults);
    if (compiled.isPresent() && committed.isPresent()) {
      String kind = compiled.get().textAt("kind");
      String name = compiled.get().textAt("metadata", "name");
      forEachDifference(
          compiled.get(),
          committed.get(),
          (pointer, text) -> locationConsumer.accept(
              origins.locate("", "", new SourceMap.GeneratedValue(kind, name, pointer, text))));
    }
  }

  /** Returns whether a generated file has a jar that is neither released nor the plugin's own. */
  static boolean hasUnknownJar(ComparedFile item) {
    return (item.state() == FileState.EDITED || item.state() == FileState.STALE)
        && readCommitted(item).stream()
            .flatMap(object -> object.entriesAt("binaryData").stream())
            .flatMap(
                entry -> BundledProgram.Jar.decode(entry.name(), entry.value().textAt()).stream())
            .anyMatch(ReleasedJars::isUnknown);
  }

  private static Optional<YamlNode> readCommitted(ComparedFile item) {
    Findings ignored = new Findings();
    return YamlSource.read(item.path(), item.name(), YamlLimits.MANIFESTS, ignored)
        .flatMap(text ->
            YamlReader.readSingleDocument(item.name(), text, YamlLimits.MANIFESTS, ignored));
  }

  private static String formatLocation(String prefix, SourceLocation location) {
    String field = location.pointer().replaceFirst("^/", "").replace('/', '.');
    return Texts.escapeInvisible(
        "%s (%s%s:%s)".formatted(field, prefix, location.file(), location.line()));
  }

  /**
   * Passes the JSON pointer and text of each value that differs between two YAML trees to the
   * consumer. Multi-line values are compared line by line. One of the two nodes may be null if the
   * value exists in only one tree.
   */
  private static void forEachDifference(
      YamlNode one, YamlNode other, BiConsumer<String, String> differenceConsumer) {
    if (one == null || other == null) {
      YamlNode only = one == null ? other : one;
      differenceConsumer.accept(
          only.location().pointer(), only instanceof YamlScalar scalar ? scalar.text() : "");
    } else if (one instanceof YamlMap map && other instanceof YamlMap otherMap) {
      Set<String> names = new LinkedHashSet<>(map.byName().keySet());
      names.addAll(otherMap.byName().keySet());
      for (String name : names) {
        forEachDifference(one.at(name), other.at(name), differenceConsumer);
      }
    } else if (one instanceof YamlList list && other instanceof YamlList otherList) {
      for (int i = 0; i < Math.max(list.items().size(), otherList.items().size()); i++) {
        forEachDifference(itemOrNull(list, i), itemOrNull(otherList, i), differenceConsumer);
      }
    } else if (one instanceof YamlScalar scalar && other instanceof YamlScalar otherScalar) {
      List<String> lines = scalar.text().lines().toList();
      List<String> others = otherScalar.text().lines().toList();
      Stream.concat(
              others.stream().filter(line -> !lines.contains(line)),
              lines.stream().filter(line -> !others.contains(line)))
          .forEach(line -> differenceConsumer.accept(one.location().pointer(), line));
    } else {
      differenceConsumer.accept(one.location().pointer(), "");
    }
  }

  private static YamlNode itemOrNull(YamlList list, int index) {
    return index < list.items().size() ? list.items().get(index) : null;
  }
}
