package io.github.kafkak3s.compiler.transition;

import io.github.kafkak3s.compiler.cluster.Confirmation;
import io.github.kafkak3s.compiler.cluster.UpgradeScope;
import io.github.kafkak3s.compiler.render.AcceptedChanges;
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
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The generated files in the output directory or in another commit. The build assumes that these
 * files describe the running cluster. Files are read lazily and cached.
 */
public final class CommittedBundles {
  private final Path output;
  private final String name;
  private final Map<String, Optional<String>> others;
  private final Map<String, String> accepted;
  private final Map<String, FileReadResult> sources;
  private final boolean isRenewed;
  private final Supplier<List<ParentCommit>> parents;
  private final List<Confirmation> confirmations;
  private final UpgradeScope upgradeScope;

  /** The result of reading a file or directory: its text, if any, and any errors. */
  private record FileReadResult(Optional<String> text, List<Finding> errors) {}

  private CommittedBundles(
      Path output,
      String name,
      Map<String, Optional<String>> others,
      Map<String, String> accepted,
      Map<String, FileReadResult> sources,
      boolean isRenewed,
      Supplier<List<ParentCommit>> parents,
      List<Confirmation> confirmations,
      UpgradeScope upgradeScope) {
    this.output = output;
    this.name = name;
    this.others = others;
    this.accepted = accepted;
    this.sources = sources;
    this.isRenewed = isRenewed;
    this.parents = parents;
    this.confirmations = confirmations;
    this.upgradeScope = upgradeScope;
  }

  /**
   * Returns the bundles in an output directory.
   *
   * @param output the output directory; need not exist
   * @param name the directory's display name in findings
   */
  public static CommittedBundles of(Path output, String name) {
    return new CommittedBundles(
        output,
        name,
        Map.of(),
        Map.of(),
        new ConcurrentHashMap<>(),
        false,
        List::of,
        List.of(),
        UpgradeScope.NONE);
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
    return new CommittedBundles(
        output,
        name,
        ofBundles,
        accepted,
        new ConcurrentHashMap<>(),
        isRenewed,
        List::of,
        List.of(),
        upgradeScope);
  }

  /**
   * Returns a copy with newly accepted breaking changes.
   *
   * @param rules the accepted rule ids by directory
   */
  public CommittedBundles withAcceptedChanges(Map<String, String> rules) {
    return new CommittedBundles(
        output, name, others, rules, sources, isRenewed, parents, confirmations, upgradeScope);
  }

  /**
   * Returns a copy that lets new bundles adopt all current defaults that do not restart pods.
   * Without this, a bundle adopts these defaults only when it changes for another reason.
   */
  public CommittedBundles adoptingCurrentDefaults() {
    return new CommittedBundles(
        output, name, others, accepted, sources, true, parents, confirmations, upgradeScope);
  }

  public boolean adoptsCurrentDefaults() {
    return isRenewed;
  }

  /**
   * Returns a copy with the commits that edited topics are compared with.
   *
   * @param reader called at most once, and only if needed; returns no commits without Git
   */
  public CommittedBundles withParents(Supplier<List<ParentCommit>> reader) {
    return new CommittedBundles(
        output,
        name,
        others,
        accepted,
        sources,
        isRenewed,
        new Memoized<>(reader),
        confirmations,
        upgradeScope);
  }

  /** Returns the parents of the next commit. Without Git, these bundles are the only parent. */
  public List<ParentCommit> parents() {
    return parents.get().isEmpty() ? List.of(new ParentCommit("", this)) : parents.get();
  }

  /** Returns a copy with the deletions that the user confirms in this run. */
  public CommittedBundles withConfirmations(List<Confirmation> confirmed) {
    return new CommittedBundles(
        output, name, others, accepted, sources, isRenewed, parents, confirmed, upgradeScope);
  }

  public List<Confirmation> confirmations() {
    return confirmations;
  }

  /** Returns a copy whose bundles are upgraded even if kafka.yaml is unchanged. */
  public CommittedBundles upgrading(UpgradeScope scope) {
    return new CommittedBundles(
        output, name, others, accepted, sources, isRenewed, parents, confirmations, scope);
  }

  public UpgradeScope upgradeScope() {
    return upgradeScope;
  }

  /** Returns the text of a bundle's ConfigMaps. */
  public List<String> readConfigMaps(String directory) {
    return readFilesEndingWith(directory, "-configmap.yaml");
  }

  /**
   * Returns the rule ids of a bundle's accepted breaking changes, both committed and newly
   * accepted; see {@link AcceptedChanges}.
   *
   * @param formerDirectory the directory in which the bundle is currently committed
   */
  public String acceptedRuleIds(String directory, String formerDirectory) {
    String before = "";
    for (String file : listFileNames(formerDirectory, file -> file.endsWith("-statefulset.yaml"))) {
      String each = readGeneratedFile(formerDirectory, file)
          .map(AcceptedChanges::readFromManifest)
          .orElse("");
      before = each.length() > before.length() ? each : before;
    }
    return AcceptedChanges.join(before, accepted.getOrDefault(directory, ""));
  }

  /**
   * Returns the sorted bundle directories that kafka.yaml no longer produces. If a cluster or
   * environment was renamed, its old directory is in this list.
   *
   * @param currentDirectories the directories that kafka.yaml produces now
   */
  public List<String> obsoleteDirectories(Set<String> currentDirectories) {
    Set<String> names = new TreeSet<>();
    others.forEach((file, text) -> {
      if (text.isPresent()) {
        names.add(file.substring(0, file.indexOf('/')));
      }
    });
    if (Files.isDirectory(output)) {
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(output)) {
        for (Path entry : entries) {
          if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
            names.add(entry.getFileName().toString());
          }
        }
      } catch (IOException e) {
        // Ignore the error here, because it is reported when the files are compared or written.
        return List.of();
      }
    }
    names.removeAll(currentDirectories);
    return List.copyOf(names);
  }

  String displayNameOf(String directory) {
    return name + "/" + directory;
  }

  /** Returns whether a file exists, whether or not the plugin generated it. */
  boolean hasFile(String directory, String file) {
    return Files.exists(output.resolve(directory).resolve(file));
  }

  /**
   * Returns the text of a generated file with LF line endings. Read errors are reported by
   * {@link #readGeneratedFiles}.
   */
  public Optional<String> readGeneratedFile(String directory, String file) {
    return readCached(directory + "/" + file).text();
  }

  /**
   * Returns the contents of the generated files in a directory whose names end with the given
   * suffix.
   */
  public List<String> readFilesEndingWith(String directory, String suffix) {
    return listFileNames(directory, file -> file.endsWith(suffix)).stream()
        .flatMap(file -> readGeneratedFile(directory, file).stream())
        .toList();
  }

  /** Returns the contents of the generated files in a directory whose names match, by name. */
  public Map<String, String> readFilesNamed(String directory, Predicate<String> name) {
    Map<String, String> files = new TreeMap<>();
    for (String file : listFileNames(directory, name)) {
      readGeneratedFile(directory, file).ifPresent(text -> files.put(file, text));
    }
    return files;
  }

  /** Returns the text of a generated file, given its display name. */
  public Optional<String> readByDisplayName(String displayName) {
    return displayName.startsWith(name + "/")
        ? readCached(displayName.substring(name.length() + 1)).text()
        : Optional.empty();
  }

  /** Returns the contents of all generated files in a directory, by file name. */
  Map<String, String> readGeneratedFiles(String directory, Findings findings) {
    Map<String, String> files = new TreeMap<>();
    for (String file : listFileNames(directory, file -> true)) {
      FileReadResult source = readCached(directory + "/" + file);
      source.errors().forEach(findings::add);
      source.text().ifPresent(text -> files.put(file, text));
    }
    Optional.ofNullable(sources.get(directory))
        .ifPresent(unreadable -> unreadable.errors().forEach(findings::add));
    return files;
  }

  private Set<String> listFileNames(String directory, Predicate<String> wanted) {
    Set<String> names = new TreeSet<>();
    Path path = output.resolve(directory);
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(path, "*.yaml")) {
        entries.forEach(entry -> names.add(entry.getFileName().toString()));
      } catch (IOException e) {
        Finding fault = new Finding(
            InputRules.UNREADABLE_INPUT,
            Severity.ERROR,
            SourceLocation.ofFile(displayNameOf(directory)),
            "this directory of generated manifests cannot be read: " + YamlSource.describeError(e),
            "");
        sources.put(directory, new FileReadResult(Optional.empty(), List.of(fault)));
      }
    }
    String prefix = directory + "/";
    others.keySet().stream()
        .filter(file -> file.startsWith(prefix))
        .forEach(file -> names.add(file.substring(prefix.length())));
    names.removeIf(wanted.negate());
    return names;
  }

  private FileReadResult readCached(String file) {
    return sources.computeIfAbsent(file, this::readFile);
  }

  private FileReadResult readFile(String file) {
    Findings faults = new Findings();
    Path path = output.resolve(file);
    Optional<String> text = Optional.empty();
    if (others.containsKey(file)) {
      text = others.get(file);
    } else if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
      text = YamlSource.read(path, name + "/" + file, YamlLimits.MANIFESTS, faults);
    }
    return new FileReadResult(
        text.map(each -> each.replace("\r\n", "\n"))
            .filter(each -> each.startsWith(GeneratedFileMarkers.HEADER)),
        faults.sorted());
  }
}
