package io.github.kafkak3s.compiler;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.compiler.previous.CommittedBundles;
import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.compiler.version.Level;
import io.github.kafkak3s.core.diagnostics.Checksum;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.bundle.GeneratedFileMarkers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Writes, edits and compiles projects whose manifests a released plugin has generated. */
public final class ReleasedProjects {
  /**
   * The name of the file that holds the compiler's console notes in tests. It is not part of a
   * bundle.
   */
  static final String NOTES_FILE = "notes.txt";

  static final String OVERRIDDEN_VARIABLE_MESSAGE =
      "the patched environment variable KAFKA_OPTS has no effect, because the command of the"
          + " container \"kafka\" overrides it";

  static final String DEFAULTS_ANNOTATION_PREFIX = "    kafka-k3s/defaults: \"";

  /** The files of the fixtures whose checksums have been verified. */
  private static final Map<ReleasedBundle, Map<String, String>> RECONSTRUCTED = new HashMap<>();

  private ReleasedProjects() {}

  /**
   * Writes a project with the bundle that the released plugin generated, and returns the files in
   * its deploy/ directory.
   */
  public static SortedMap<String, String> writeReleasedProject(
      ReleasedBundle released, Path directory) throws IOException {
    CaseFiles.replaceContents(directory, CaseFiles.readFiles(released.directory()));
    if (RECONSTRUCTED.containsKey(released)) {
      CaseFiles.replaceContents(directory.resolve("deploy"), RECONSTRUCTED.get(released));
    } else if (Files.exists(released.checksumFile())) {
      String expected = Files.readString(released.checksumFile());
      Map<String, String> committed = CaseFiles.readFiles(directory.resolve("deploy"));
      committed.putAll(stubStatefulSets(expected, released.level()));
      committed.putAll(stubConfigMaps(expected, released.level()));
      committed.putAll(stubAdmissionPolicies(expected));
      committed.putAll(ReleasedProvisioners.provisionerFiles(released));
      CaseFiles.replaceContents(directory.resolve("deploy"), committed);
      SortedMap<String, String> texts = compileToFiles(directory);
      texts.remove(NOTES_FILE);
      StringBuilder found = new StringBuilder();
      texts.forEach((file, text) -> found
          .append(HexFormat.of().formatHex(Checksum.of(text.getBytes(UTF_8))))
          .append("  ")
          .append(file)
          .append('\n'));
      assertEquals(expected, found.toString());
      RECONSTRUCTED.put(released, texts);
      CaseFiles.replaceContents(directory.resolve("deploy"), texts);
    } else if (released.level() == Level.DNS_OUTAGES) {
      updateJarHeaders(directory);
    }
    return CaseFiles.readFiles(directory.resolve("deploy"));
  }

  /**
   * Replaces the comments above the jars, which were corrected after the release. The goals ignore
   * comments, and {@code UpgradeMojoTest} shows that they leave the released files unchanged.
   */
  private static void updateJarHeaders(Path directory) throws IOException {
    Map<String, String> compiled = compileToFiles(directory);
    Map<String, String> files = CaseFiles.readFiles(directory.resolve("deploy"));
    String start = "\napiVersion:";
    files.replaceAll((name, text) -> text.contains("\nbinaryData:")
        ? compiled.get(name).split(start, 2)[0] + text.substring(text.indexOf(start))
        : text);
    CaseFiles.replaceContents(directory.resolve("deploy"), files);
  }

  /** Returns stubs that identify the listed admission policies as the second version. */
  private static Map<String, String> stubAdmissionPolicies(String checksums) {
    Map<String, String> stubs = new TreeMap<>();
    checksums
        .lines()
        .filter(line -> line.endsWith("-validatingadmissionpolicy.yaml"))
        .forEach(line -> stubs.put(
            line.substring(line.lastIndexOf(' ') + 1),
            GeneratedFileMarkers.HEADER + "\nmetadata:\n  finalizers:\n"));
    return stubs;
  }

  /**
   * Returns stub StatefulSets that contain only the annotation with the defaults version. Stubs for
   * defaults version 1 have no annotation.
   */
  private static Map<String, String> stubStatefulSets(String checksums, Level level) {
    String annotation =
        level == Level.INITIAL ? "" : DEFAULTS_ANNOTATION_PREFIX + level.number() + "\"\n";
    return checksums
        .lines()
        .map(line -> line.substring(line.lastIndexOf(' ') + 1))
        .filter(file -> file.endsWith("-statefulset.yaml"))
        .collect(Collectors.toMap(
            file -> file,
            file -> GeneratedFileMarkers.HEADER + "\nkind: StatefulSet\nmetadata:\n  annotations:\n"
                + annotation));
  }

  /** Returns stub ConfigMaps with only a format policy and the released {@code node.jar}. */
  private static Map<String, String> stubConfigMaps(String checksums, Level level)
      throws IOException {
    String stub = GeneratedFileMarkers.HEADER + "\ndata:\n  format.policy: |\n"
        + ReleasedProvisioners.nodeJarBinaryData(level);
    return checksums
        .lines()
        .map(line -> line.substring(line.lastIndexOf(' ') + 1))
        .filter(file -> file.endsWith("-configmap.yaml"))
        .collect(Collectors.toMap(file -> file, file -> stub));
  }

  static void editKafkaYaml(Path directory, UnaryOperator<String> change) throws IOException {
    Path file = directory.resolve("kafka.yaml");
    String text = Files.readString(file);
    String changed = change.apply(text);
    assertNotEquals(text, changed);
    Files.writeString(file, changed);
  }

  static SortedMap<String, String> compileToFiles(Path directory) {
    return GoldenBundles.outputFiles(compileProject(directory));
  }

  static CommittedBundles readCommittedBundles(Path directory) {
    return CommittedBundles.of(directory.resolve("deploy"), "deploy");
  }

  static Compilation compileProject(Path directory) {
    return compileProject(directory, CompileOptions.NONE);
  }

  static Compilation compileProject(Path directory, CompileOptions options) {
    Findings findings = new Findings();
    Optional<Compilation> compilation = KafkaCompiler.compile(
        new SourceFiles(directory, directory.resolve("kafka.yaml")),
        readCommittedBundles(directory),
        options,
        findings);
    assertEquals(
        List.of(),
        GoldenBundles.unexpectedFindings(findings).stream()
            .filter(each -> !each.message().equals(OVERRIDDEN_VARIABLE_MESSAGE))
            .toList());
    return compilation.orElseThrow();
  }

  static void addSpecFields(Path directory, String fields) throws IOException {
    editKafkaYaml(directory, text -> text.replace("\nspec:\n", "\nspec:\n" + fields.indent(2)));
  }

  /** Writes the manifests of a project, and asserts that {@code check} would accept them. */
  static SortedMap<String, String> generate(Path directory, UpgradeScope scope) throws IOException {
    SortedMap<String, String> files =
        GoldenBundles.outputFiles(compileProject(directory, CompileOptions.upgrading(scope)));
    files.remove(NOTES_FILE);
    CaseFiles.replaceContents(directory.resolve("deploy"), files);
    SortedMap<String, String> checked = compileToFiles(directory);
    checked.remove(NOTES_FILE);
    assertEquals(files, checked);
    return files;
  }

  static List<Finding> findingsOf(Path directory) {
    Findings findings = new Findings();
    KafkaCompiler.compile(
        new SourceFiles(directory, directory.resolve("kafka.yaml")),
        readCommittedBundles(directory),
        CompileOptions.NONE,
        findings);
    return findings.sorted();
  }
}
