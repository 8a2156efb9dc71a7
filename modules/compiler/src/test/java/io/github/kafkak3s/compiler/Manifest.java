package io.github.kafkak3s.compiler;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One YAML document from a bundle.
 *
 * @param path the file that contains the document
 * @param text the document's source text
 * @param root the parsed document
 */
public record Manifest(Path path, String text, YamlNode root) {
  /** Reads all documents in a bundle directory except the kustomization, sorted by file name. */
  public static List<Manifest> readAll(Path bundle) throws IOException {
    try (Stream<Path> files = Files.list(bundle)) {
      return files
          .filter(file -> file.getFileName().toString().endsWith(".yaml"))
          .filter(file -> !file.getFileName().toString().equals("kustomization.yaml"))
          .sorted()
          .flatMap(Manifest::readFile)
          .toList();
    }
  }

  private static Stream<Manifest> readFile(Path path) {
    try {
      // Split the file into documents. A generated file holds only one, but a manifest that the
      // user adds may hold several.
      return Pattern.compile("^---\\R", Pattern.MULTILINE)
          .splitAsStream(Files.readString(path))
          .map(text -> new Manifest(path, text, parseDocument(path, text)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static YamlNode parseDocument(Path path, String text) {
    Findings findings = new Findings();
    return YamlReader.readSingleDocument(
            path.getFileName().toString(), text, YamlLimits.MANIFESTS, findings)
        .orElseThrow(() -> new IllegalArgumentException(findings.sorted().toString()));
  }

  public boolean hasKind(String kind) {
    return root.textAt("kind").equals(kind);
  }
}
