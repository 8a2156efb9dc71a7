package io.github.kafkak3s.compiler.previous;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.InputRules;
import io.github.kafkak3s.core.diagnostics.Memoized;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlSource;
import io.github.kafkak3s.manifests.bundle.GeneratedFileMarkers;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The generated files in the output directory or in another commit. The build assumes that these
 * files describe the running cluster. Files are read lazily and cached.
 */
public final class CommittedBundles {
  /** No bundles, as in a new project. */
  public static final CommittedBundles NONE =
      new CommittedBundles(Optional.empty(), "", Map.of(), List::of);

  private final Optional<Path> output;
  private final String name;
  private final Map<String, Optional<String>> changedFiles;
  private final Supplier<List<ParentCommit>> parents;
  private final Map<String, Optional<String>> cache = new ConcurrentHashMap<>();

  private CommittedBundles(
      Optional<Path> output,
      String name,
      Map<String, Optional<String>> changedFiles,
      Supplier<List<ParentCommit>> parents) {
    this.output = output;
    this.name = name;
    this.changedFiles = changedFiles;
    this.parents = parents;
  }

  /**
   * Returns the bundles in an output directory.
   *
   * @param output the output directory; need not exist
   * @param name the directory's display name in findings
   */
  public static CommittedBundles of(Path output, String name) {
    return new CommittedBundles(Optional.of(output), name, Map.of(), List::of);
  }

  /**
   * Returns the bundles of another commit.
   *
   * @param name the display name of that commit's output directory
   * @param changedFiles the files that differ from the disk, by path such as {@code kafka/x.yaml};
   *     an empty value means that the commit lacks the file
   */
  public CommittedBundles ofOtherCommit(String name, Map<String, Optional<String>> changedFiles) {
    Map<String, Optional<String>> ofBundles = new TreeMap<>(changedFiles);
    ofBundles.keySet().removeIf(file -> file.split("/", -1).length != 2);
    return new CommittedBundles(output, name, ofBundles, List::of);
  }

  /**
   * Returns a copy with the commits that edited topics are compared with.
   *
   * @param reader called at most once, and only if needed; returns no commits without Git
   */
  public CommittedBundles withParents(Supplier<List<ParentCommit>> reader) {
    return new CommittedBundles(output, name, changedFiles, new Memoized<>(reader));
  }

  /** Returns whether the next commit is a {@code git revert}. */
  public boolean isReverting() {
    return parents().stream().anyMatch(ParentCommit::precedesRevert);
  }

  /** Returns the parents of the next commit. Without Git, these bundles are the only parent. */
  public List<ParentCommit> parents() {
    return parents.get().isEmpty() ? List.of(new ParentCommit("", this)) : parents.get();
  }

  /**
   * Returns the sorted bundle directories that kafka.yaml no longer produces. If a cluster or
   * environment was renamed, its old directory is in this list.
   *
   * @param currentDirectories the directories that kafka.yaml produces now
   */
  public List<String> obsoleteDirectories(Set<String> currentDirectories) {
    Set<String> names = new TreeSet<>();
    changedFiles.forEach((file, text) -> {
      if (text.isPresent()) {
        names.add(file.substring(0, file.indexOf('/')));
      }
    });
    try {
      names.addAll(list(output.filter(Files::isDirectory), CommittedBundles::isRealDirectory));
    } catch (IOException e) {
      // Ignore the error here, because it is reported when the files are compared or written.
      return List.of();
    }
    names.removeAll(currentDirectories);
    return List.copyOf(names);
  }

  public String displayNameOf(String directory) {
    return name + "/" + directory;
  }

  /** Returns whether a file exists on disk, whether or not the plugin generated it. */
  public boolean hasFile(String directory, String file) {
    return pathOf(directory + "/" + file).filter(Files::exists).isPresent();
  }

  /** Returns the text of a generated file that has been read, given its display name. */
  public Optional<String> readByDisplayName(String displayName) {
    return cache.getOrDefault(displayName, Optional.empty());
  }

  /**
   * Returns the generated files in a directory, with LF line endings.
   *
   * @throws UnusableBundleException if the directory or one of its manifests cannot be read
   */
  public BundleFiles read(String directory) {
    Map<String, String> texts = new TreeMap<>();
    for (String file : listManifests(directory)) {
      String path = directory + "/" + file;
      cache
          .computeIfAbsent(displayNameOf(path), any -> readGeneratedFile(path))
          .ifPresent(text -> texts.put(file, text));
    }
    return new BundleFiles(displayNameOf(directory), texts);
  }

  private Set<String> listManifests(String directory) {
    Set<String> names;
    try {
      names = list(
          pathOf(directory).filter(CommittedBundles::isRealDirectory),
          file -> file.toString().endsWith(".yaml"));
    } catch (IOException e) {
      throw new UnusableBundleException(new Finding(
          InputRules.UNREADABLE_INPUT,
          Severity.ERROR,
          SourceLocation.ofFile(displayNameOf(directory)),
          "this directory of generated manifests cannot be read: " + YamlSource.describeError(e),
          ""));
    }
    String prefix = directory + "/";
    changedFiles.keySet().stream()
        .filter(file -> file.startsWith(prefix))
        .forEach(file -> names.add(file.substring(prefix.length())));
    return names;
  }

  private static Set<String> list(Optional<Path> directory, DirectoryStream.Filter<Path> filter)
      throws IOException {
    Set<String> names = new TreeSet<>();
    if (directory.isPresent()) {
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory.get(), filter)) {
        entries.forEach(entry -> names.add(entry.getFileName().toString()));
      }
    }
    return names;
  }

  private Optional<String> readGeneratedFile(String file) {
    Findings errors = new Findings();
    Optional<String> text = changedFiles.containsKey(file)
        ? changedFiles.get(file)
        : pathOf(file)
            .filter(path -> Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS))
            .flatMap(
                path -> YamlSource.read(path, displayNameOf(file), YamlLimits.MANIFESTS, errors));
    if (errors.hasErrors()) {
      throw new UnusableBundleException(errors.sorted().get(0));
    }
    return text.filter(GeneratedFileMarkers::hasHeader).map(each -> each.replace("\r\n", "\n"));
  }

  private Optional<Path> pathOf(String file) {
    return output.map(directory -> directory.resolve(file));
  }

  private static boolean isRealDirectory(Path path) {
    return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
  }
}
