package io.github.kafkak3s.manifests.kustomize;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Kustomize;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.manifests.files.ManifestReader;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.files.ManifestSource;
import io.github.kafkak3s.manifests.kustomize.KustomizeOutcome.BuildEffect;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that {@code lint} builds the same objects from a kustomization as {@code kubectl
 * kustomize}. If the results differ, {@code lint} must report either an unsupported feature or the
 * reason why Kustomize fails.
 */
@Requires(Requirement.KUBECTL)
@Tag("slow")
class KustomizeConformanceTest {
  private static final String REJECTED_LINE_MARKER = "# here";

  private enum Outcome {
    /** The linter and Kustomize build the same objects. */
    SAME,
    /** The linter reports a Kustomize feature that it does not support. */
    GAP,
    /** The linter and Kustomize both reject the kustomization. */
    REJECTED
  }

  /** Compares each directory under {@code kustomize}, including its overlays. */
  @TestFactory
  Stream<DynamicTest> matchesKustomizeForDirectories() throws IOException {
    return CaseFiles.cases("kustomize").stream()
        .map(directory -> dynamicTest(directory.getFileName().toString(), () -> {
          for (ManifestSet set : ManifestReader.readBundles(directory, "", new Findings())) {
            assertEquals(
                Outcome.SAME, compareWithKustomize(directory.resolve(set.directory()), List.of()));
          }
        }));
  }

  /**
   * Compares the overlays in {@code kustomize/overlays.txt}. That file starts with the shared base.
   * Each overlay begins with a line {@code == <outcome>: <name>}, followed by its kustomization. A
   * line {@code @ <file>} starts an additional file. Lines that the linter must reject end with
   * {@code # here}.
   */
  @TestFactory
  Stream<DynamicTest> matchesKustomizeForOverlays(@TempDir Path root) throws IOException {
    String[] cases =
        Files.readString(CaseFiles.groupDirectory("kustomize/overlays.txt")).split("(?m)^== ", -1);
    writeTestCaseFiles(root.resolve("base"), cases[0]);
    return IntStream.range(1, cases.length).mapToObj(i -> {
      String[] parts = cases[i].split("\n", 2);
      return dynamicTest(parts[0], () -> {
        Path directory = root.resolve("overlay-" + i);
        Outcome found = compareWithKustomize(directory, writeTestCaseFiles(directory, parts[1]));
        assertEquals(
            parts[0].substring(0, parts[0].indexOf(':')), found.name().toLowerCase(Locale.ROOT));
      });
    });
  }

  @Test
  void matchesKustomizeForBomAndCrlf(@TempDir Path directory) throws Exception {
    String start = "\uFEFF";
    Files.writeString(
        directory.resolve("kustomization.yaml"),
        start + "configMapGenerator:\r\n- {name: a, envs: [kafka.env], files: [kafka.env]}\r\n");
    String variables = start + "A=1\r\n\r\nB=2\r\n";
    Files.writeString(directory.resolve("kafka.env"), variables);
    assertEquals(Outcome.SAME, compareWithKustomize(directory, List.of()));
    Files.writeString(directory.resolve("kafka.env"), variables, StandardCharsets.UTF_16LE);
    assertEquals(
        Outcome.REJECTED, compareWithKustomize(directory, List.of("k/kustomization.yaml:2")));
  }

  /**
   * Writes the files of a test case, and returns the lines marked with {@code # here} as
   * {@code file:line}.
   */
  private static List<String> writeTestCaseFiles(Path directory, String text) throws IOException {
    Map<String, String> files = new TreeMap<>();
    List<String> marked = new ArrayList<>();
    for (String file : ("kustomization.yaml\n" + text).split("(?m)^@ ", -1)) {
      String[] parts = file.split("\n", 2);
      files.put(parts[0], parts[1]);
      List<String> lines = parts[1].lines().toList();
      IntStream.range(0, lines.size())
          .filter(i -> lines.get(i).endsWith(REJECTED_LINE_MARKER))
          .forEach(i -> marked.add(FileNames.resolve("k", parts[0]) + ":" + (i + 1)));
    }
    CaseFiles.replaceContents(directory, files);
    return marked;
  }

  private static Outcome compareWithKustomize(Path directory, List<String> markedLines)
      throws Exception {
    Findings unreadable = new Findings();
    String name = markedLines.isEmpty() ? directory.toAbsolutePath().toString() : "k";
    ManifestSet set = ManifestSource.findBundles(directory, name, unreadable).stream()
        .filter(source -> source.directory().equals(name))
        .findFirst()
        .orElseGet(() -> ManifestSource.findBundles(directory, name, unreadable).get(0))
        .readManifests(unreadable);
    KustomizeOutcome built = set.kustomizeOutcome();
    List<String> reasons = expectedFailureReasons(set, unreadable);
    // Skip remote resources, which Kustomize would fetch, and components, which Argo CD and Flux
    // never build alone.
    boolean isComponent = set.kustomizations().stream()
        .anyMatch(each ->
            each.hasKind("Component") && FileNames.parentDirectory(each.file()).equals(name));
    // Also skip objects without an apiVersion. Kustomize builds them, but kubectl then rejects them
    // (KK1008).
    boolean isIncomplete = set.otherDocuments().stream()
        .anyMatch(stray -> stray.at("kind") != null && stray.at("metadata", "name") != null);
    if (isComponent
        || isIncomplete
        || !built.externalSources().isEmpty() && reasons.isEmpty()
        || built.unresolved().stream().anyMatch(gap -> gap.description().contains("not among"))) {
      return Outcome.GAP;
    }
    Kustomize.Output real = Kustomize.build(directory);
    if (!reasons.isEmpty()) {
      assertTrue(real.exitCode() != 0, "Kustomize builds it, but: " + reasons);
      for (String line : markedLines) {
        assertTrue(
            reasons.stream().anyMatch(each -> each.startsWith(line + ":")), reasons.toString());
      }
      return Outcome.REJECTED;
    }
    Map<String, Object> expected = new TreeMap<>();
    YamlReader.readAll("out", real.out(), YamlLimits.MANIFESTS, unreadable)
        .forEach(node -> addNormalizedObject(new K8sObject((YamlMap) node), expected));
    Map<String, Object> followed = new TreeMap<>();
    set.objects().forEach(object -> addNormalizedObject(object, followed));
    if (!built.unresolved().isEmpty() && (real.exitCode() != 0 || !expected.equals(followed))) {
      return Outcome.GAP;
    }
    assertEquals(0, real.exitCode(), real.err());
    assertEquals(expected.keySet(), followed.keySet());
    expected.forEach((id, object) -> assertEquals(object, followed.get(id), id));
    return Outcome.SAME;
  }

  /** Returns the linter's reasons why Kustomize would fail (KK9005, KK1005, KK1008, KK1013). */
  private static List<String> expectedFailureReasons(ManifestSet set, Findings readErrors) {
    List<String> reasons = new ArrayList<>();
    set.kustomizeOutcome().problems().stream()
        .filter(fault -> fault.effect() != BuildEffect.IGNORED)
        .forEach(fault -> reasons.add(fault.location() + ": " + fault.message()));
    Set<String> listed = new TreeSet<>();
    for (K8sObject each : set.kustomizations()) {
      KustomizeFiles files = KustomizeFiles.of(FileNames.parentDirectory(each.file()), each.node());
      listed.add(each.file());
      listed.addAll(files.includedResources());
      listed.addAll(files.auxiliaryFiles());
    }
    readErrors.sorted().stream()
        .filter(fault -> fault.severity() == Severity.ERROR
            && listed.contains(fault.location().file()))
        .forEach(fault -> reasons.add(fault.location() + ": " + fault.message()));
    set.otherDocuments().stream()
        .filter(stray -> listed.contains(stray.file()))
        .forEach(stray -> reasons.add(stray.location() + ": no object"));
    Set<String> ids = new TreeSet<>();
    set.objects().stream()
        .filter(object -> !ids.add(object.id()) || object.name().isEmpty())
        .forEach(object -> reasons.add(object.location() + ": twice, or without name"));
    return reasons;
  }

  private static void addNormalizedObject(K8sObject object, Map<String, Object> objects) {
    objects.put(object.id(), normalize(YamlTrees.toSortedTree(object.node())));
  }

  /** Removes nulls and empty labels and annotations, which the API server ignores. */
  private static Object normalize(Object tree) {
    if (tree instanceof List<?> list) {
      return list.stream().map(KustomizeConformanceTest::normalize).toList();
    }
    if (!(tree instanceof Map<?, ?> map)) {
      return tree;
    }
    Map<Object, Object> meant = new TreeMap<>();
    map.forEach((key, value) -> {
      boolean isEmpty =
          Set.of("annotations", "labels").contains(key) && Map.of().equals(value);
      if (value != null && !isEmpty) {
        meant.put(key, normalize(value));
      }
    });
    return meant;
  }
}
