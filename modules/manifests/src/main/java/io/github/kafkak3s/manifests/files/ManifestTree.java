package io.github.kafkak3s.manifests.files;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlSource;
import io.github.kafkak3s.manifests.kustomize.FileNames;
import io.github.kafkak3s.manifests.kustomize.KustomizeFiles;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Scans a directory tree and groups its manifest directories into bundles. A directory that another
 * kustomization references belongs to that kustomization's bundle.
 */
public final class ManifestTree {
  private static final int MAX_DEPTH = 32;

  /** A depth value that makes the directory scan skip subdirectories. */
  private static final int NO_RECURSION = MAX_DEPTH + 1;

  private static final String HELM_CHART_FILE = "Chart.yaml";
  private static final String TEMPLATES = "templates";
  private static final String PLUGIN_OUTPUT_DIRECTORY = "target/kafka-k3s";

  private final Findings findings;
  private final SkippedPaths skipped;
  private final SortedMap<String, Path> files = new TreeMap<>();
  private final SortedMap<String, Directory> directories = new TreeMap<>();

  /** For each file, the directories whose kustomizations reference it. */
  private final Map<String, Set<String>> referencedBy = new HashMap<>();

  /** The files that are only inputs to Kustomize generators. */
  private final Set<String> data = new HashSet<>();

  /** The Git-ignored files that kustomizations reference, whether or not the files exist. */
  private final Set<String> ignored = new HashSet<>();

  ManifestTree(Findings findings) {
    this.findings = findings;
    this.skipped = new SkippedPaths(findings);
  }

  /**
   * A directory that directly contains manifests.
   *
   * @param files the display names of the files in the directory
   * @param kustomizations the files referenced by each kustomization in the directory; may be empty
   */
  private record Directory(Path path, Set<String> files, List<KustomizeFiles> kustomizations) {}

  List<ManifestSource> findBundles(Path root, String displayName) {
    if (Files.isRegularFile(root)) {
      String name = displayName.isEmpty() ? root.getFileName().toString() : displayName;
      if (FileNames.isKustomization(name)) {
        return findBundles(root.toAbsolutePath().getParent(), FileNames.parentDirectory(name));
      }
      SortedMap<String, Path> file = new TreeMap<>(Map.of(name, root));
      return List.of(new ManifestSource(FileNames.parentDirectory(name), file, data, ignored));
    }
    Path full = root.toAbsolutePath().normalize();
    if (full.endsWith(TEMPLATES) && Files.isRegularFile(full.resolveSibling(HELM_CHART_FILE))) {
      skipped.reportHelmChart(full.getParent(), displayName.isEmpty() ? "." : displayName);
      skipped.reportOtherCharts();
      return List.of();
    }
    visitDirectory(root, displayName, 0);
    visitExternalBases();
    if (directories.isEmpty()) {
      skipped.reportOtherCharts();
    }
    Set<String> parts = new LinkedHashSet<>();
    Set<String> manifests = new HashSet<>();
    directories.forEach((name, directory) -> {
      for (KustomizeFiles kustomization : directory.kustomizations) {
        kustomization.includedResources().stream()
            .filter(other -> !FileNames.isSameOrAncestor(other, name))
            .forEach(parts::add);
        Stream.of(
                kustomization.includedResources(),
                kustomization.auxiliaryFiles(),
                kustomization.generatorInputs())
            .flatMap(Set::stream)
            .forEach(file ->
                recordReference(name, file, kustomization.generatorInputs().contains(file)));
        data.addAll(kustomization.generatorInputs());
        manifests.addAll(kustomization.includedResources());
        manifests.addAll(kustomization.auxiliaryFiles());
      }
    });
    data.removeAll(manifests);
    skipped.reportBrokers(files.values());
    List<ManifestSource> sources = new ArrayList<>();
    Set<String> covered = new HashSet<>();
    directories.forEach((name, directory) -> {
      if (!directory.kustomizations.isEmpty() && !parts.contains(name)) {
        addBundle(name, covered, sources);
      }
    });
    // Also add the remaining directories. Either they have no kustomization, or their
    // kustomizations reference each other in a cycle and so have no root.
    directories.keySet().stream()
        .filter(name -> !parts.contains(name))
        .forEach(name -> addBundle(name, covered, sources));
    directories.keySet().forEach(name -> addBundle(name, covered, sources));
    sources.sort(Comparator.comparing(ManifestSource::directory));
    return List.copyOf(sources);
  }

  /** Records a file referenced by a directory's kustomization, regardless of its extension. */
  private void recordReference(String name, String file, boolean isData) {
    referencedBy.computeIfAbsent(file, each -> new HashSet<>()).add(name);
    Path directory = directories.get(name).path;
    if (FileNames.isBelow(name, file) && (isData || !files.containsKey(file))) {
      resolveDisplayName(directory, name, file).ifPresent(path -> {
        if (Files.isRegularFile(path) && isInside(path, directory)) {
          files.put(file, path);
        }
        // Record a Git-ignored file only if Git does not also ignore the kustomization that
        // references the file.
        if (GitIgnore.ignores(path)
            && !GitIgnore.ignores(directory.resolve("kustomization.yaml"))) {
          ignored.add(file);
        }
      });
    }
  }

  /**
   * Returns whether the real path of a file is inside a directory. Kustomize does not follow
   * symbolic links out of the directory.
   */
  private static boolean isInside(Path file, Path directory) {
    try {
      return file.toRealPath().startsWith(directory.toRealPath());
    } catch (IOException e) {
      return false;
    }
  }

  private void addBundle(String name, Set<String> covered, List<ManifestSource> sources) {
    if (!covered.contains(name)) {
      SortedMap<String, Path> of = new TreeMap<>();
      Set<String> seen = new HashSet<>();
      collectBundleFiles(name, of, seen);
      covered.addAll(seen);
      if (!of.isEmpty()) {
        sources.add(new ManifestSource(name, of, data, ignored));
      }
    }
  }

  /** Collects the files of a directory, except files referenced only by other kustomizations. */
  private void collectBundleFiles(
      String name, SortedMap<String, Path> bundleFiles, Set<String> seen) {
    Directory directory = directories.get(name);
    if (directory == null || !seen.add(name)) {
      return;
    }
    boolean isPlain = directory.kustomizations.isEmpty();
    for (String file : directory.files) {
      Set<String> by = referencedBy.getOrDefault(file, Set.of());
      if (by.isEmpty() || !isPlain && by.contains(name)) {
        bundleFiles.put(file, files.get(file));
      }
    }
    for (KustomizeFiles kustomization : directory.kustomizations) {
      kustomization.generatorInputs().forEach(file -> addFileIfKnown(file, bundleFiles));
      for (String file : kustomization.auxiliaryFiles()) {
        addFileIfKnown(file, bundleFiles);
        collectUnlisted(name, FileNames.parentDirectory(file), bundleFiles, seen);
      }
      for (String other : kustomization.includedResources()) {
        if (addFileIfKnown(other, bundleFiles)) {
          collectUnlisted(name, FileNames.parentDirectory(other), bundleFiles, seen);
        } else if (!FileNames.isSameOrAncestor(other, name)) {
          // Kustomize rejects a base that contains its overlay, so such a base is a separate
          // bundle.
          collectBundleFiles(other, bundleFiles, seen);
        }
      }
      collectUnlisted(name, FileNames.join(name, "patches"), bundleFiles, seen);
    }
  }

  /**
   * Adds the files that a kustomization does not list but that are in the same directory as listed
   * files. Such files are reported as KK9005 and do not form a separate bundle.
   */
  private void collectUnlisted(
      String name, String subdirectory, SortedMap<String, Path> bundleFiles, Set<String> seen) {
    Directory directory = directories.get(subdirectory);
    if (directory != null
        && directory.kustomizations.isEmpty()
        && FileNames.isBelow(name, subdirectory)) {
      collectBundleFiles(subdirectory, bundleFiles, seen);
    }
  }

  private boolean addFileIfKnown(String file, SortedMap<String, Path> bundleFiles) {
    Path path = files.get(file);
    if (path != null) {
      bundleFiles.put(file, path);
    }
    return path != null;
  }

  /** Reads the base kustomizations that are referenced from the tree but located outside it. */
  private void visitExternalBases() {
    Deque<String> open = new ArrayDeque<>(directories.keySet());
    while (!open.isEmpty()) {
      String name = open.remove();
      Directory directory = directories.get(name);
      for (KustomizeFiles kustomization : directory.kustomizations) {
        for (String base : kustomization.includedResources()) {
          Optional<Path> path = directories.containsKey(base)
              ? Optional.empty()
              : resolveDisplayName(directory.path, name, base)
                  .filter(ManifestTree::hasKustomization);
          if (path.isPresent()) {
            visitDirectory(path.get(), base, NO_RECURSION);
            open.add(base);
          }
        }
      }
    }
  }

  /**
   * Converts a display name to a file system path, using a directory whose path and display name
   * are known as the base. Returns empty if the name is not a valid path.
   */
  private static Optional<Path> resolveDisplayName(Path directory, String name, String targetName) {
    try {
      FileSystem files = directory.getFileSystem();
      Path relative = files.getPath(name).relativize(files.getPath(targetName));
      return Optional.of(directory.resolve(relative).normalize());
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static boolean hasKustomization(Path directory) {
    return FileNames.KUSTOMIZATION_FILE_NAMES.stream()
        .anyMatch(file -> Files.isRegularFile(directory.resolve(file)));
  }

  private void visitDirectory(Path path, String name, int depth) {
    SortedMap<String, Path> here = new TreeMap<>();
    SortedMap<String, Path> below = new TreeMap<>();
    SortedMap<String, Path> others = new TreeMap<>();
    try (Stream<Path> entries = Files.list(path)) {
      entries.forEach(entry -> {
        String file = entry.getFileName().toString();
        boolean isDirectory = Files.isDirectory(entry);
        if (isDirectory
            ? file.startsWith(".") || Files.isSymbolicLink(entry)
            : !FileNames.isManifest(file)) {
          others.put(FileNames.join(name, file), entry);
        } else if (!isDirectory) {
          if (!PluginOutputDetector.isReport(entry)) {
            here.put(FileNames.join(name, file), entry);
          }
        } else if (!isPluginOutputDirectory(entry)
            && !PluginOutputDetector.isLocalClusterDirectory(entry)) {
          below.put(file, entry);
        }
      });
    } catch (IOException e) {
      findings.add(
          ManifestRules.NOT_A_MANIFEST,
          SourceLocation.ofFile(name),
          "the directory cannot be read: " + YamlSource.describeError(e),
          "");
      return;
    }
    if (here.containsKey(FileNames.join(name, HELM_CHART_FILE))) {
      skipped.reportHelmChart(path, FileNames.join(name, HELM_CHART_FILE));
      return;
    }
    if (depth != NO_RECURSION) {
      others.forEach(skipped::add);
    }
    if (!here.isEmpty()) {
      files.putAll(here);
      directories.put(name, new Directory(path, here.keySet(), readKustomizations(name, here)));
    }
    if (depth < MAX_DEPTH) {
      below.forEach((file, entry) -> visitDirectory(entry, FileNames.join(name, file), depth + 1));
    } else if (depth == MAX_DEPTH && !below.isEmpty()) {
      findings.add(
          ManifestRules.NOT_A_MANIFEST,
          SourceLocation.ofFile(name),
          "directories deeper than " + MAX_DEPTH + " levels are not read",
          "");
    }
  }

  /** Returns whether a directory is the plugin's own directory for reports and local brokers. */
  private static boolean isPluginOutputDirectory(Path directory) {
    return directory.endsWith("kafka-k3s")
        && directory.toAbsolutePath().normalize().endsWith(PLUGIN_OUTPUT_DIRECTORY);
  }

  private static List<KustomizeFiles> readKustomizations(String name, Map<String, Path> files) {
    List<KustomizeFiles> kustomizations = new ArrayList<>();
    files.forEach((file, path) -> {
      if (FileNames.isKustomization(file)) {
        Findings unread = new Findings();
        YamlSource.read(path, file, YamlLimits.MANIFESTS, unread)
            .ifPresent(text -> YamlReader.readAll(
                    file, text, YamlLimits.MANIFESTS, unread, ManifestRules.DUPLICATE_OBJECT)
                .stream()
                .filter(YamlMap.class::isInstance)
                .forEach(root -> kustomizations.add(KustomizeFiles.of(name, (YamlMap) root))));
      }
    });
    return kustomizations;
  }
}
