package io.github.kafkak3s.compiler;

import static io.github.kafkak3s.core.diagnostics.InputRules.PATCH_FAILED;
import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.compiler.render.RenderedObject;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.PathPattern;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlSource;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.manifests.bundle.GeneratedFileMarkers;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.PatternSyntaxException;

/** Finds, reads and checks the manifests that {@code extraManifests} adds to a bundle. */
final class ExtraManifests {
  private static final int MAX_FILES = 1000;

  private final Path base;
  private final Path directory;
  private final Map<Path, Optional<Manifest>> read = new HashMap<>();

  /**
   * The manifests that matched a cluster's patterns.
   *
   * @param texts the file contents by file name
   * @param names the project-relative path of each file, by file name
   * @param trees all parsed YAML documents
   */
  record MatchedManifests(
      Map<String, String> texts, Map<String, String> names, List<Object> trees) {}

  private record Manifest(String name, String text, List<YamlNode> documents) {}

  /**
   * Creates a reader for one project.
   *
   * @param base the project directory; source locations are relative to it
   * @param directory the directory that patterns are resolved against
   */
  ExtraManifests(Path base, Path directory) {
    this.base = base;
    this.directory = directory;
  }

  /**
   * Returns the manifests that match a cluster's patterns. Problems are added to the rendering's
   * findings.
   */
  MatchedManifests select(RenderedCluster rendering) {
    List<Located<String>> patterns = rendering.file().spec().value(KafkaSpec.EXTRA_MANIFESTS);
    MatchedManifests selection =
        new MatchedManifests(new TreeMap<>(), new TreeMap<>(), new ArrayList<>());
    if (patterns.isEmpty() || rendering.cluster().isEmpty()) {
      return selection;
    }
    Findings findings = rendering.findings();
    Set<String> names =
        new HashSet<>(Set.of("kustomization.yaml", "kustomization.yml", "kustomization"));
    Set<String> objects = new HashSet<>();
    for (RenderedObject object : rendering.objects()) {
      names.add(object.fileName());
      objects.add(kustomizeId(object.tree()));
    }
    SortedSet<Path> seen = new TreeSet<>();
    for (Located<String> pattern : patterns) {
      for (Path path : findMatchingFiles(pattern, findings)) {
        if (seen.add(path)) {
          addManifestFile(path, pattern.location(), names, objects, selection, findings);
        }
      }
    }
    return selection;
  }

  private void addManifestFile(
      Path path,
      SourceLocation pattern,
      Set<String> names,
      Set<String> objects,
      MatchedManifests selection,
      Findings findings) {
    Optional<Manifest> manifest = read.computeIfAbsent(path, p -> readManifest(p, findings));
    if (manifest.isEmpty()) {
      return;
    }
    String fileName = path.getFileName().toString();
    if (selection.names().keySet().stream().anyMatch(fileName::equalsIgnoreCase)) {
      // Modules often use the same names, so billing/k8s/app.yaml becomes billing-k8s-app.yaml.
      fileName =
          directory.relativize(path).toString().replace(path.getFileSystem().getSeparator(), "-");
    }
    // Compare in lower case, because names that differ only in case refer to the same file on
    // Windows and macOS.
    if (!names.add(fileName.toLowerCase(Locale.ROOT))) {
      findings.add(
          PATCH_FAILED,
          pattern,
          "the extra manifest %s has the same file name as another file in the output directory"
              .formatted(manifest.get().name()),
          "rename the extra manifest");
      return;
    }
    selection.texts().put(fileName, manifest.get().text());
    selection.names().put(fileName, manifest.get().name());
    for (YamlNode document : manifest.get().documents()) {
      Object tree = YamlTrees.toSortedTree(document);
      selection.trees().add(tree);
      for (Map<?, ?> object : objectsOf((Map<?, ?>) tree)) {
        if (!objects.add(kustomizeId(object))) {
          findings.add(
              PATCH_FAILED,
              document.location(),
              "the generated manifests already contain %s".formatted(kustomizeId(object)),
              "remove the object from this file. To change a generated object, use spec.patches");
        }
      }
    }
  }

  private SortedSet<Path> findMatchingFiles(Located<String> pattern, Findings findings) {
    SortedSet<Path> found = new TreeSet<>(Comparator.comparing(this::relativeName));
    String text = pattern.value();
    List<String> segments = List.of(text.split("/", -1));
    if (text.contains("\\") || segments.contains("..") || segments.contains("")) {
      findings.add(
          WRONG_TYPE,
          pattern.location(),
          "\"%s\" is not a relative path inside the directory of kafka.yaml".formatted(text),
          "write a path such as src/main/k8s/*.yaml, with '/' as the separator and without '..'");
      return found;
    }
    try {
      PathMatcher matcher = portableMatcher(text);
      collectMatchingFiles(PathPattern.literalPrefix(directory, segments), matcher, found);
    } catch (IOException e) {
      findings.add(
          PATCH_FAILED,
          pattern.location(),
          "the files that match \"%s\" in spec.extraManifests cannot be listed: %s"
              .formatted(text, YamlSource.describeError(e)),
          "");
      return found;
    } catch (PatternSyntaxException e) {
      findings.add(
          WRONG_TYPE,
          pattern.location(),
          "\"%s\" in spec.extraManifests is not a valid glob pattern: %s"
              .formatted(text, e.getDescription()),
          "");
      return found;
    }
    if (found.isEmpty() || found.size() > MAX_FILES) {
      findings.add(
          PATCH_FAILED,
          pattern.location(),
          found.isEmpty()
              ? "no file matches the pattern \"%s\" in spec.extraManifests".formatted(text)
              : "more than %s files match the pattern \"%s\" in spec.extraManifests"
                  .formatted(MAX_FILES, text),
          "");
    }
    return found;
  }

  /**
   * Returns a case-sensitive matcher. The default file system ignores case on Windows, whereas the
   * JDK's own file system has the same rules on every platform.
   */
  PathMatcher portableMatcher(String glob) {
    FileSystem portable = FileSystems.getFileSystem(URI.create("jrt:/"));
    PathMatcher matcher = portable.getPathMatcher("glob:" + glob);
    return file -> matcher.matches(portable.getPath(relativeName(file)));
  }

  /** Returns a file's name as patterns see it. Unlike paths, names sort alike on every platform. */
  private String relativeName(Path file) {
    return directory.relativize(file).toString().replace(file.getFileSystem().getSeparator(), "/");
  }

  private void collectMatchingFiles(Path start, PathMatcher matcher, SortedSet<Path> found)
      throws IOException {
    if (!Files.isDirectory(start)) {
      return;
    }
    Files.walkFileTree(start, new SimpleFileVisitor<>() {
      @Override
      public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
        String name = path.equals(start) ? "" : path.getFileName().toString();
        return name.equals("target") || name.equals(".git")
            ? FileVisitResult.SKIP_SUBTREE
            : FileVisitResult.CONTINUE;
      }

      @Override
      public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) {
        if (matcher.matches(path)) {
          found.add(path);
        }
        return found.size() > MAX_FILES ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
      }
    });
  }

  private Optional<Manifest> readManifest(Path path, Findings findings) {
    Path shown = path.startsWith(base) ? base.relativize(path) : path;
    String name = shown.toString().replace(path.getFileSystem().getSeparator(), "/");
    Findings own = new Findings();
    checkPath(path, name, own);
    Optional<String> text = YamlSource.read(path, name, YamlLimits.MANIFESTS, own);
    List<YamlNode> documents =
        text.map(t -> YamlReader.readAll(name, t, YamlLimits.MANIFESTS, own)).orElse(List.of());
    if (text.filter(GeneratedFileMarkers::hasHeader).isPresent()) {
      own.add(
          PATCH_FAILED,
          SourceLocation.ofFile(name),
          "spec.extraManifests matches this file, but the plugin generated it. Generated files "
              + "cannot be used as extra manifests",
          "change the pattern in spec.extraManifests so that it does not match the output directory");
    }
    documents.forEach(document -> checkDocument(document, own));
    if (documents.isEmpty() && !own.hasErrors()) {
      own.add(
          PATCH_FAILED,
          SourceLocation.ofFile(name),
          "spec.extraManifests matches this file, but the file contains no Kubernetes object",
          "delete the file, or change the pattern so that it does not match the file");
    }
    own.sorted()
        .forEach(f -> findings.add(
            new Finding(PATCH_FAILED, f.severity(), f.location(), f.message(), f.help())));
    return own.hasErrors()
        ? Optional.empty()
        : text.map(content -> new Manifest(name, content, documents));
  }

  private void checkPath(Path path, String name, Findings findings) {
    String fileName = path.getFileName().toString();
    if (!fileName.endsWith(".yaml") && !fileName.endsWith(".yml")) {
      findings.add(
          PATCH_FAILED,
          SourceLocation.ofFile(name),
          "the name of an extra manifest must end in .yaml or .yml",
          "rename the file, or change the pattern in spec.extraManifests so that it does not "
              + "match the file");
    }
    try {
      if (!path.toRealPath().startsWith(directory.toRealPath())) {
        findings.add(
            PATCH_FAILED,
            SourceLocation.ofFile(name),
            "this symbolic link points outside the project",
            "replace the link with a copy of the file");
      }
    } catch (IOException e) {
      findings.add(
          PATCH_FAILED,
          SourceLocation.ofFile(name),
          "this file cannot be read: " + YamlSource.describeError(e),
          "");
    }
  }

  private static void checkDocument(YamlNode document, Findings findings) {
    if (document.textAt("apiVersion").isBlank() || document.textAt("kind").isBlank()) {
      findings.add(
          PATCH_FAILED,
          document.location(),
          "this is not a Kubernetes object, because it lacks apiVersion or kind",
          "");
      return;
    }
    if (document.textAt("apiVersion").startsWith("kustomize.config.k8s.io/")) {
      findings.add(
          PATCH_FAILED,
          document.location(),
          "a kustomization cannot be an extra manifest, because the plugin generates its own "
              + "kustomization for the output directory",
          "change the pattern in spec.extraManifests so that it does not match this file");
    }
    if (!document.textAt("kind").endsWith("List")
        && document.textAt("metadata", "name").isBlank()) {
      findings.add(
          PATCH_FAILED,
          document.location(),
          "this object has no metadata.name, so Kustomize rejects it",
          "");
    }
  }

  /**
   * Returns the document itself or, for a {@code List} kind, its items, which Kustomize treats as
   * separate objects.
   */
  private static List<Map<?, ?>> objectsOf(Map<?, ?> tree) {
    if (!(tree.get("items") instanceof List<?> items)
        || !String.valueOf(tree.get("kind")).endsWith("List")) {
      return List.of(tree);
    }
    List<Map<?, ?>> objects = new ArrayList<>();
    for (Object item : items) {
      if (item instanceof Map<?, ?> map) {
        objects.add(map);
      }
    }
    return objects;
  }

  /** Returns the key by which Kustomize identifies an object: group, kind, namespace and name. */
  private static String kustomizeId(Map<?, ?> tree) {
    String apiVersion = String.valueOf(tree.get("apiVersion"));
    int slash = apiVersion.indexOf('/');
    String group = slash < 0 ? "" : apiVersion.substring(0, slash) + " ";
    return group + tree.get("kind") + " " + qualifiedName(tree);
  }

  /** Returns an object's name, prefixed with its namespace if it has one: {@code kafka/orders}. */
  static String qualifiedName(Object tree) {
    Object namespace = YamlTrees.valueAt(tree, "metadata", "namespace");
    return (namespace == null ? "" : namespace + "/") + YamlTrees.valueAt(tree, "metadata", "name");
  }
}
