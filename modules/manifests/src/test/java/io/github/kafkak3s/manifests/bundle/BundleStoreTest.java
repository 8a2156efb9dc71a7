package io.github.kafkak3s.manifests.bundle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.bundle.FaultyFileSystem.Operation;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class BundleStoreTest {
  private static final Instant LONG_AGO = Instant.parse("2020-02-02T00:00:00Z");

  private Path project;
  private Path output;

  @BeforeEach
  void createFileSystem() throws IOException {
    useProjectDirectory(Jimfs.newFileSystem(Configuration.unix()).getPath("/project"));
  }

  private void useProjectDirectory(Path newProject) throws IOException {
    project = newProject;
    output = project.resolve("deploy");
    Files.createDirectories(project);
  }

  static Stream<Configuration> systems() {
    return Stream.of(Configuration.unix(), Configuration.osX(), Configuration.windows());
  }

  @ParameterizedTest
  @MethodSource("systems")
  void secondRunWritesNothing(Configuration system) throws IOException {
    useProjectDirectory(Jimfs.newFileSystem(system).getPath("project").toAbsolutePath());
    GeneratedOutput emission = compiledOutput("one", "dev", "prod");
    WriteResult first = writeOutput(emission);
    assertEquals(
        List.of(
            "deploy/dev/a.yaml",
            "deploy/dev/b.yaml",
            "deploy/dev/kustomization.yaml",
            "deploy/prod/a.yaml",
            "deploy/prod/b.yaml",
            "deploy/prod/kustomization.yaml",
            "deploy/images.txt"),
        first.writtenFiles());
    assertEquals(expectedFiles(emission), readFilesOnDisk());
    for (Path file : regularFiles()) {
      Files.setLastModifiedTime(file, FileTime.from(LONG_AGO));
    }
    assertTrue(compareWithDisk(emission).isUpToDate());
    WriteResult second = writeOutput(emission);
    assertEquals(new WriteResult(List.of(), 7, List.of()), second);
    for (Path file : regularFiles()) {
      assertEquals(LONG_AGO, Files.getLastModifiedTime(file).toInstant(), file.toString());
    }
  }

  @Test
  void writesChangedFilesAndRemovesOnlyGeneratedFiles() throws IOException {
    writeOutput(compiledOutput("one", "dev"));
    Files.writeString(
        output.resolve("dev/b.yaml"), GeneratedFileMarkers.HEADER + "\nedited: true\n");
    Files.delete(output.resolve("images.txt"));
    Files.writeString(output.resolve("dev/stale.yaml"), GeneratedFileMarkers.HEADER + "\n");
    Files.writeString(output.resolve("dev/mine.yaml"), "mine: true\n");
    Files.writeString(output.resolve("dev/.gitignore"), "*.log\n");
    Files.writeString(output.resolve("dev/kafka-ca.crt"), "-----BEGIN CERTIFICATE-----\n");
    Files.writeString(output.resolve("dev/.a.yaml.0123.kafka-k3s-tmp"), "half");
    Files.writeString(output.resolve("dev/.a.yaml.kafka-k3s-tmp"), "half");
    Files.writeString(output.resolve(".images.txt.0123.kafka-k3s-tmp"), "half");
    assertEquals(
        Map.of(
            "deploy/dev/b.yaml", FileState.EDITED,
            "deploy/images.txt", FileState.MISSING,
            "deploy/dev/stale.yaml", FileState.STALE,
            "deploy/dev/mine.yaml", FileState.EXTRA,
            "deploy/dev/.a.yaml.0123.kafka-k3s-tmp", FileState.LEFTOVER,
            "deploy/dev/.a.yaml.kafka-k3s-tmp", FileState.LEFTOVER,
            "deploy/.images.txt.0123.kafka-k3s-tmp", FileState.LEFTOVER),
        driftByFileName(compiledOutput("one", "dev")));
    WriteResult outcome = writeOutput(compiledOutput("one", "dev"));
    assertEquals(List.of("deploy/dev/b.yaml", "deploy/images.txt"), outcome.writtenFiles());
    assertEquals(2, outcome.unchangedCount());
    assertEquals(
        List.of(
            "deploy/dev/.a.yaml.0123.kafka-k3s-tmp",
            "deploy/dev/.a.yaml.kafka-k3s-tmp",
            "deploy/dev/stale.yaml",
            "deploy/.images.txt.0123.kafka-k3s-tmp"),
        outcome.removedFiles());
    Map<String, String> expected = new TreeMap<>(expectedFiles(compiledOutput("one", "dev")));
    expected.put("dev/mine.yaml", "mine: true\n");
    expected.put("dev/.gitignore", "*.log\n");
    expected.put("dev/kafka-ca.crt", "-----BEGIN CERTIFICATE-----\n");
    assertEquals(expected, readFilesOnDisk());
  }

  @Test
  void reportsArgoCdOverrideDotfile() throws IOException {
    writeOutput(compiledOutput("one", "dev"));
    Files.writeString(output.resolve("dev/.argocd-source.yaml"), "kustomize: {}\n");
    assertEquals(
        Map.of("deploy/dev/.argocd-source.yaml", FileState.OVERRIDE),
        driftByFileName(compiledOutput("one", "dev")));
  }

  @Test
  void acceptsAnyLineEndings() throws IOException {
    GeneratedOutput emission = compiledOutput("one", "dev");
    writeOutput(emission);
    for (Path file : regularFiles()) {
      Files.writeString(file, Files.readString(file).replace("\n", "\r\n"));
    }
    assertTrue(compareWithDisk(emission).isUpToDate());
    assertEquals(List.of(), writeOutput(emission).writtenFiles());

    Path mixed = output.resolve("dev/a.yaml");
    Files.writeString(mixed, Files.readString(mixed).replaceFirst("one\r\n", "one\n"));
    assertTrue(compareWithDisk(emission).isUpToDate());
    Files.writeString(mixed, Files.readString(mixed).replaceFirst("one\n", "two\n"));
    assertEquals(Map.of("deploy/dev/a.yaml", FileState.EDITED), driftByFileName(emission));
    assertTrue(new BundleStore(output, "deploy")
        .diff(compareWithDisk(emission), 50)
        .contains("-" + GeneratedFileMarkers.HEADER + "\\r"));
    assertEquals(List.of("deploy/dev/a.yaml"), writeOutput(emission).writtenFiles());

    // A stale generated file is recognized with either line ending.
    Files.writeString(
        output.resolve("dev/stale.yaml"), GeneratedFileMarkers.HEADER + "\r\nx: 1\r\n");
    assertEquals(Map.of("deploy/dev/stale.yaml", FileState.STALE), driftByFileName(emission));
  }

  @Test
  void writesNothingWhenUserFileConflicts() throws IOException {
    writeOutput(compiledOutput("one", "dev", "prod"));
    Map<String, String> before = new HashMap<>(readFilesOnDisk());
    String foreign = "# " + GeneratedFileMarkers.HEADER
        + "\n"; // This line resembles the generated-file header but does not match it exactly.
    Files.writeString(output.resolve("prod/b.yaml"), foreign);
    before.put("prod/b.yaml", foreign);
    List<Finding> findings = assertWriteRejected(compiledOutput("two", "dev", "prod"));
    assertEquals(
        List.of(
            "deploy/prod/b.yaml: error KK0015 foreign-file: this was not generated by this plugin, because it lacks the header comment of generated files"),
        findingTexts(findings));
    assertEquals(before, readFilesOnDisk());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"\uFEFF", "---\n", "\uFEFF---\r\n", "\n", " ", "#\n# Copyright\n#\n\n---\n"})
  void recognizesHeaderAfterMarkersOfEditorsAndFormatters(String start) throws IOException {
    Files.createDirectories(output.resolve("dev"));
    Files.writeString(output.resolve("dev/a.yaml"), start + GeneratedFileMarkers.HEADER + "\r\na:");
    assertEquals(
        FileState.EDITED, driftByFileName(compiledOutput("one", "dev")).get("deploy/dev/a.yaml"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"# ", "# Mine\nscript: |\n  ", "kind: Service\n"})
  void recognizesHeaderOnlyAsWholeLineOfLeadingComments(String start) throws IOException {
    Files.createDirectories(output.resolve("dev"));
    Files.writeString(output.resolve("dev/a.yaml"), start + GeneratedFileMarkers.HEADER);
    assertEquals(
        FileState.FOREIGN, driftByFileName(compiledOutput("one", "dev")).get("deploy/dev/a.yaml"));
    Files.writeString(output.resolve("dev/a.yaml"), GeneratedFileMarkers.HEADER);
    assertEquals(
        FileState.EDITED, driftByFileName(compiledOutput("one", "dev")).get("deploy/dev/a.yaml"));
    Files.writeString(output.resolve("dev/a.yaml"), GeneratedFileMarkers.HEADER + "!\n");
    assertEquals(
        FileState.FOREIGN, driftByFileName(compiledOutput("one", "dev")).get("deploy/dev/a.yaml"));
  }

  @Test
  void overwritesEmptyFile() throws IOException {
    Files.createDirectories(output.resolve("dev"));
    Files.createFile(output.resolve("dev/a.yaml"));
    Files.createFile(output.resolve("dev/other.yaml"));
    assertEquals(
        Map.of(
            "deploy/dev/a.yaml", FileState.EDITED,
            "deploy/dev/b.yaml", FileState.MISSING,
            "deploy/dev/kustomization.yaml", FileState.MISSING,
            "deploy/dev/other.yaml", FileState.EXTRA,
            "deploy/images.txt", FileState.MISSING),
        driftByFileName(compiledOutput("one", "dev")));
    assertEquals(List.of(), writeOutput(compiledOutput("one", "dev")).removedFiles());
  }

  @Test
  void rejectsDirectoryAtFilePath() throws IOException {
    Files.createDirectories(output.resolve("dev/a.yaml"));
    assertEquals(List.of("KK0015"), ruleIds(assertWriteRejected(compiledOutput("one", "dev"))));
    assertEquals(Map.of(), readFilesOnDisk());
  }

  @ParameterizedTest
  @ValueSource(strings = {"deploy", "deploy/dev"})
  void rejectsFileAtDirectoryPath(String path) throws IOException {
    Files.createDirectories(project.resolve(path).getParent());
    Files.writeString(project.resolve(path), "I was here\n");
    List<Finding> findings = assertWriteRejected(compiledOutput("one", "dev"));
    assertEquals(
        List.of(
            path
                + ": error KK0014 unwritable-output: this is a file, but a directory is needed at this path"),
        findingTexts(findings));
    assertEquals("I was here\n", Files.readString(project.resolve(path)));
  }

  @Test
  void rejectsOutputDirectoryWhoseParentIsAFile(@TempDir Path real) throws IOException {
    useProjectDirectory(real);
    Files.writeString(output, "I was here\n");
    for (Path base : List.of(real, Jimfs.newFileSystem(Configuration.unix()).getPath("/project"))) {
      useProjectDirectory(base);
      Files.writeString(output, "I was here\n");
      Findings findings = new Findings();
      BundleStore store = new BundleStore(output.resolve("below/it"), "deploy/below/it");
      Optional<OutputComparison> comparison = store.compare(compiledOutput("one", "dev"), findings);
      comparison.ifPresent(found -> assertEquals(Optional.empty(), store.write(found, findings)));
      assertEquals(List.of("KK0014"), ruleIds(findings.sorted()));
      assertEquals("I was here\n", Files.readString(output));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"deploy", "deploy/dev", "deploy/dev/a.yaml", "deploy/images.txt"})
  @Requires(Requirement.POSIX)
  void rejectsSymlinkRegardlessOfTarget(String path) throws IOException {
    Path target = project.resolve("elsewhere");
    for (boolean toDirectory : new boolean[] {true, false}) {
      for (boolean dangling : new boolean[] {true, false}) {
        useProjectDirectory(Jimfs.newFileSystem(Configuration.unix()).getPath("/project"));
        target = project.resolve("elsewhere");
        if (!dangling && toDirectory) {
          Files.createDirectory(target);
        } else if (!dangling) {
          Files.writeString(target, GeneratedFileMarkers.HEADER + "\n");
        }
        Files.createDirectories(project.resolve(path).getParent());
        Files.createSymbolicLink(project.resolve(path), target);
        Map<String, String> before = snapshotProject();
        List<Finding> findings = assertWriteRejected(compiledOutput("one", "dev"));
        assertEquals(List.of("KK0015"), ruleIds(findings));
        assertEquals(path, findings.get(0).location().file());
        assertEquals(before, snapshotProject());
        assertTrue(Files.isSymbolicLink(project.resolve(path)));
      }
    }
  }

  @Test
  @Requires(Requirement.POSIX)
  void keepsUnrelatedSymlinks() throws IOException {
    writeOutput(compiledOutput("one", "dev"));
    Path elsewhere =
        Files.writeString(project.resolve("elsewhere"), GeneratedFileMarkers.HEADER + "\n");
    Files.createSymbolicLink(output.resolve("dev/old.yaml"), elsewhere);
    Files.createSymbolicLink(output.resolve("old"), project);
    assertEquals(
        Map.of("deploy/dev/old.yaml", FileState.EXTRA),
        driftByFileName(compiledOutput("one", "dev")));
    assertEquals(List.of(), writeOutput(compiledOutput("two", "dev")).removedFiles());
    assertTrue(Files.exists(elsewhere));
  }

  @Test
  @Requires(Requirement.POSIX)
  void allowsSymlinkAsParentOfOutputDirectory() throws IOException {
    Path link = Files.createSymbolicLink(
        project.resolve("link"), Files.createDirectory(project.resolve("real")));
    output = link.resolve("deploy");
    assertEquals(4, writeOutput(compiledOutput("one", "dev")).writtenFiles().size());
    assertTrue(compareWithDisk(compiledOutput("one", "dev")).isUpToDate());
  }

  @Test
  void reportsButKeepsDirectoriesOfRemovedEnvironments() throws IOException {
    writeOutput(compiledOutput("one", "dev", "prod"));
    Files.createDirectories(output.resolve("gitops"));
    Files.writeString(
        output.resolve("gitops/application.yaml"), GeneratedFileMarkers.HEADER + "\n");
    Files.createDirectories(output.resolve("other"));
    Files.writeString(output.resolve("other/mine.yaml"), "mine: true\n");
    Map<String, String> before = readFilesOnDisk();
    assertEquals(
        Map.of("deploy/prod", FileState.GONE), driftByFileName(compiledOutput("one", "dev")));
    writeOutput(compiledOutput("one", "dev"));
    assertEquals(before, readFilesOnDisk());
    GeneratedOutput part =
        new GeneratedOutput(compiledOutput("one", "dev").bundles(), "image-one\n", false);
    assertTrue(compareWithDisk(part).isUpToDate());
  }

  @Test
  void changesNothingWhenDiskIsFull() throws IOException {
    Configuration small =
        Configuration.unix().toBuilder().setBlockSize(256).setMaxSize(256 * 40).build();
    useProjectDirectory(Jimfs.newFileSystem(small).getPath("/project"));
    writeOutput(compiledOutput("one", "dev"));
    Files.writeString(output.resolve("dev/stale.yaml"), GeneratedFileMarkers.HEADER + "\n");
    Map<String, String> before = snapshotProject();
    Findings findings = new Findings();
    GeneratedOutput larger = compiledOutput("two " + "x".repeat(9_000), "dev", "prod");
    BundleStore store = new BundleStore(output, "deploy");
    assertEquals(
        Optional.empty(), store.write(store.compare(larger, findings).orElseThrow(), findings));
    assertEquals(
        List.of(
            "deploy/dev/a.yaml: error KK0014 unwritable-output: this path cannot be written (out of disk space). So far, nothing was written"),
        findingTexts(findings.sorted()));
    assertEquals(before, snapshotProject());
    writeOutput(compiledOutput("two", "dev"));
    assertTrue(compareWithDisk(compiledOutput("two", "dev")).isUpToDate());
  }

  @ParameterizedTest
  @EnumSource(
      value = Operation.class,
      names = {"CREATE_DIRECTORY", "CREATE_FILE", "MOVE"})
  void ioErrorLeavesNoPartialOrTemporaryFiles(Operation failingOperation) throws IOException {
    for (int nth = 1; nth <= 8; nth++) {
      useProjectDirectory(Jimfs.newFileSystem(Configuration.unix()).getPath("/project"));
      GeneratedOutput old = compiledOutput("one", "dev");
      writeOutput(old);
      GeneratedOutput wanted = compiledOutput("two", "dev", "prod");
      int[] count = {nth};
      Path faulty = FaultyFileSystem.wrapWithErrorInjector(output, (operation, path) -> {
        if (operation == failingOperation && --count[0] == 0) {
          throw new FileSystemException(path.toString(), null, "No space left on device");
        }
      });
      Findings findings = new Findings();
      BundleStore store = new BundleStore(faulty, "deploy");
      Optional<WriteResult> outcome =
          store.write(store.compare(wanted, findings).orElseThrow(), findings);
      if (count[0] > 0) {
        assertTrue(outcome.isPresent(), "the write must succeed if no error is injected");
        continue;
      }
      assertEquals(Optional.empty(), outcome);
      int written = failingOperation == Operation.MOVE ? nth - 1 : 0;
      Finding finding = findings.sorted().get(0);
      assertTrue(
          finding
              .message()
              .endsWith(
                  written == 0
                      ? "(No space left on device). So far, nothing was written"
                      : "(No space left on device). So far, " + written
                          + " of 6 files were written"),
          finding.message());
      assertFalse(finding.message().contains("/project"), finding.message());
      Map<String, String> expected = new TreeMap<>(expectedFiles(old));
      List<String> order = List.of(
          "dev/a.yaml",
          "dev/b.yaml",
          "prod/a.yaml",
          "prod/b.yaml",
          "prod/kustomization.yaml",
          "images.txt");
      order
          .subList(0, written)
          .forEach(name -> expected.put(name, expectedFiles(wanted).get(name)));
      assertEquals(expected, readFilesOnDisk());
      assertEquals(written > 2, Files.exists(output.resolve("prod")));
      writeOutput(wanted);
      assertEquals(expectedFiles(wanted), readFilesOnDisk());
    }
  }

  @Test
  void reportsAllFilesWrittenWhenDeleteFails() throws IOException {
    writeOutput(compiledOutput("one", "dev"));
    Files.writeString(output.resolve("dev/stale.yaml"), GeneratedFileMarkers.HEADER + "\n");
    Path faulty = FaultyFileSystem.wrapWithErrorInjector(output, (operation, path) -> {
      if (operation == Operation.DELETE) {
        throw new AccessDeniedException(path.toString());
      }
    });
    Findings findings = new Findings();
    BundleStore store = new BundleStore(faulty, "deploy");
    GeneratedOutput wanted = compiledOutput("two", "dev");
    assertEquals(
        Optional.empty(), store.write(store.compare(wanted, findings).orElseThrow(), findings));
    assertEquals(
        List.of(
            "deploy/dev/stale.yaml: error KK0014 unwritable-output: this path cannot be removed (access denied). So far, 3 of 3 files were written"),
        findingTexts(findings.sorted()));
  }

  @ParameterizedTest
  @EnumSource(
      value = Operation.class,
      names = {"READ", "LIST"})
  void reportsReadErrors(Operation failingOperation) throws IOException {
    writeOutput(compiledOutput("one", "dev"));
    AtomicReference<Path> failed = new AtomicReference<>();
    Path faulty = FaultyFileSystem.wrapWithErrorInjector(output, (operation, path) -> {
      if (operation == failingOperation) {
        failed.set(path);
        throw new AccessDeniedException(path.toString());
      }
    });
    Findings findings = new Findings();
    assertEquals(
        Optional.empty(),
        new BundleStore(faulty, "deploy").compare(compiledOutput("one", "dev"), findings));
    String name = failingOperation == Operation.LIST ? "deploy" : "deploy/dev/a.yaml";
    assertEquals(
        List.of(name + ": error KK0014 unwritable-output: this cannot be read: access denied"),
        findingTexts(findings.sorted()));
    assertEquals(name, project.relativize(failed.get()).toString());
  }

  @Test
  void rewritesTemporaryFileDeletedByConcurrentRun() throws IOException {
    GeneratedOutput wanted = compiledOutput("one", "dev");
    int[] moves = {0};
    Files.createDirectories(output);
    Path faulty = FaultyFileSystem.wrapWithErrorInjector(output, (operation, path) -> {
      if (operation == Operation.MOVE && moves[0]++ % 2 == 0) {
        for (Path file : regularFiles()) {
          if (GeneratedFileMarkers.isTemporary(file.getFileName().toString())) {
            Files.delete(file);
          }
        }
      }
    });
    Findings findings = new Findings();
    BundleStore store = new BundleStore(faulty, "deploy");
    store.write(store.compare(wanted, findings).orElseThrow(), findings);
    assertEquals(List.of(), findingTexts(findings.sorted()));
    assertEquals(expectedFiles(wanted), readFilesOnDisk());
  }

  @Test
  void concurrentRunsLeaveNoPartialFiles(@TempDir Path real) throws Exception {
    useProjectDirectory(real);
    List<GeneratedOutput> wanted = List.of(
        compiledOutput("one " + "x".repeat(50_000), "dev"),
        compiledOutput("two " + "y".repeat(50_000), "dev"));
    List<Thread> writers = new ArrayList<>();
    List<Finding> unexpected = new ArrayList<>();
    for (GeneratedOutput emission : wanted) {
      Thread writer = new Thread(() -> {
        for (int i = 0; i < 30; i++) {
          Findings findings = new Findings();
          BundleStore store = new BundleStore(output, "deploy");
          store.compare(emission, findings).ifPresent(found -> store.write(found, findings));
          synchronized (unexpected) {
            findings.sorted().stream()
                .filter(finding -> !finding.rule().id().equals("KK0014"))
                .forEach(unexpected::add);
          }
        }
      });
      writer.start();
      writers.add(writer);
    }
    for (Thread writer : writers) {
      writer.join();
    }
    assertEquals(List.of(), findingTexts(unexpected));
    for (Map.Entry<String, String> file : readFilesOnDisk().entrySet()) {
      if (!GeneratedFileMarkers.isTemporary(file.getKey().replace("dev/", ""))) {
        assertTrue(
            wanted.stream()
                .anyMatch(e -> file.getValue().equals(expectedFiles(e).get(file.getKey()))),
            file.getKey());
      }
    }
    writeOutput(wanted.get(0));
    assertEquals(expectedFiles(wanted.get(0)), readFilesOnDisk());
  }

  @Test
  void handlesCaseInsensitiveFileSystem() throws IOException {
    useProjectDirectory(Jimfs.newFileSystem(Configuration.osX()).getPath("/project"));
    Files.createDirectories(output.resolve("dev"));
    Files.writeString(output.resolve("dev/A.yaml"), "mine: true\n");
    assertEquals(List.of("KK0015"), ruleIds(assertWriteRejected(compiledOutput("one", "dev"))));
    Files.writeString(output.resolve("dev/A.yaml"), GeneratedFileMarkers.HEADER + "\nold: true\n");
    WriteResult outcome = writeOutput(compiledOutput("one", "dev"));
    assertEquals(List.of(), outcome.removedFiles());
    assertTrue(compareWithDisk(compiledOutput("one", "dev")).isUpToDate());
  }

  @Test
  void limitsTotalDiffLength() throws IOException {
    writeOutput(compiledOutput("one", "dev", "prod"));
    OutputComparison comparison = compareWithDisk(compiledOutput("two", "dev", "prod"));
    BundleStore store = new BundleStore(output, "deploy");
    assertEquals(
        List.of(
            "--- deploy/dev/a.yaml",
            "+++ deploy/dev/a.yaml (compiled)",
            "@@ -1 +1 @@",
            " " + GeneratedFileMarkers.HEADER,
            "-a: dev one",
            "+a: dev two"),
        store.diff(comparison, 50).subList(0, 6));
    assertEquals(
        5,
        store.diff(comparison, 50).stream()
            .filter(line -> line.startsWith("---"))
            .count());
    List<String> capped = store.diff(comparison, 9);
    assertEquals(9, capped.size());
    assertEquals("… and more", capped.get(8));
  }

  @Test
  void messagesDoNotDependOnTheLocale() throws IOException {
    Locale before = Locale.getDefault();
    try {
      Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
      reportsAllFilesWrittenWhenDeleteFails();
    } finally {
      Locale.setDefault(before);
    }
  }

  @Test
  void listsEachDirectoryAndReadsEachFileOnce() throws IOException {
    String[] names = IntStream.range(0, 1_000).mapToObj(i -> "env-" + i).toArray(String[]::new);
    GeneratedOutput emission = compiledOutput("one", names);
    writeOutput(emission);
    Map<Operation, Integer> counts = new HashMap<>();
    Path counting = FaultyFileSystem.wrapWithErrorInjector(
        output, (operation, path) -> counts.merge(operation, 1, Integer::sum));
    Findings findings = new Findings();
    assertTrue(new BundleStore(counting, "deploy")
        .compare(emission, findings)
        .orElseThrow()
        .isUpToDate());
    assertEquals(Map.of(Operation.LIST, 1_001, Operation.READ, 3_001), counts);
  }

  private static GeneratedOutput compiledOutput(String value, String... directories) {
    List<Bundle> bundles = new ArrayList<>();
    for (String directory : directories) {
      bundles.add(Bundle.of(
          directory,
          Map.of(
              "a.yaml", "a: " + directory + " " + value + "\n",
              "b.yaml", "b: " + value + "\nlist:\n  - 1\n")));
    }
    return new GeneratedOutput(bundles, "image-" + value + "\n", true);
  }

  private OutputComparison compareWithDisk(GeneratedOutput generatedOutput) {
    Findings findings = new Findings();
    Optional<OutputComparison> comparison =
        new BundleStore(output, "deploy").compare(generatedOutput, findings);
    assertEquals(List.of(), findingTexts(findings.sorted()));
    return comparison.orElseThrow();
  }

  private Map<String, FileState> driftByFileName(GeneratedOutput generatedOutput) {
    return compareWithDisk(generatedOutput).driftedFiles().stream()
        .collect(Collectors.toMap(
            OutputComparison.ComparedFile::name, OutputComparison.ComparedFile::state));
  }

  private WriteResult writeOutput(GeneratedOutput generatedOutput) {
    Findings findings = new Findings();
    Optional<WriteResult> outcome =
        new BundleStore(output, "deploy").write(compareWithDisk(generatedOutput), findings);
    assertEquals(List.of(), findingTexts(findings.sorted()));
    return outcome.orElseThrow();
  }

  private List<Finding> assertWriteRejected(GeneratedOutput generatedOutput) {
    Findings findings = new Findings();
    assertEquals(
        Optional.empty(),
        new BundleStore(output, "deploy").write(compareWithDisk(generatedOutput), findings));
    return findings.sorted();
  }

  private static List<String> findingTexts(List<Finding> findings) {
    return findings.stream().map(Finding::toString).toList();
  }

  private static List<String> ruleIds(List<Finding> findings) {
    return findings.stream().map(finding -> finding.rule().id()).toList();
  }

  private static Map<String, String> expectedFiles(GeneratedOutput generatedOutput) {
    Map<String, String> files =
        new TreeMap<>(Map.of("images.txt", generatedOutput.imageListText()));
    for (Bundle bundle : generatedOutput.bundles()) {
      bundle.files().forEach((name, text) -> files.put(bundle.directory() + "/" + name, text));
    }
    return files;
  }

  private List<Path> regularFiles() throws IOException {
    try (Stream<Path> paths = Files.walk(output)) {
      return paths.filter(Files::isRegularFile).toList();
    }
  }

  private Map<String, String> readFilesOnDisk() throws IOException {
    Map<String, String> files = new TreeMap<>();
    for (Path file : regularFiles()) {
      String name = output.relativize(file).toString().replace('\\', '/');
      files.put(name, Files.readString(file));
    }
    return files;
  }

  /**
   * Returns every path in the project with its content, or its type if it is not a regular file.
   */
  private Map<String, String> snapshotProject() throws IOException {
    Map<String, String> found = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(project)) {
      for (Path path : paths.toList()) {
        found.put(
            path.toString(),
            Files.isSymbolicLink(path)
                ? "link"
                : Files.isDirectory(path) ? "directory" : Files.readString(path));
      }
    }
    return found;
  }
}
