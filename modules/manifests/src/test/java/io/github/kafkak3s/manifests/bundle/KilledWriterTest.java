package io.github.kafkak3s.manifests.bundle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Findings;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Repeatedly kills a process that is writing bundles, and checks that no file is left partly
 * written.
 */
@Tag("slow")
@Tag("long")
class KilledWriterTest {
  private static final int KILLS = 50;
  private static final int VARIANTS = 4;
  private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

  /** The child process. It writes the variants in a loop and prints a line before each write. */
  static final class Writer {
    private Writer() {}

    public static void main(String[] args) {
      for (int i = 0; ; i++) {
        int round = i;
        writeOutput(
            Path.of(args[0]), compiledOutput(i % VARIANTS), () -> System.out.println(round));
      }
    }
  }

  @Test
  void killedRunLeavesNoPartialFilesAndNextRunCleansUp(@TempDir Path project) throws Exception {
    Path output = project.resolve("deploy");
    Map<String, String> foreign = Map.of(
        "mine.txt", "mine\n",
        "a/mine.yaml", "mine: true\n",
        "gitops/application.yaml", GeneratedFileMarkers.HEADER + "\n",
        "other/.b.yaml.kafka-k3s-tmp", "not in a directory of ours\n");
    for (Map.Entry<String, String> file : foreign.entrySet()) {
      Path path = output.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue());
    }
    Map<String, Set<String>> whole = new TreeMap<>();
    foreign.forEach((name, text) -> whole.put(name, Set.of(text)));
    for (int i = 0; i < VARIANTS; i++) {
      expectedFiles(compiledOutput(i))
          .forEach((name, text) ->
              whole.computeIfAbsent(name, key -> new HashSet<>()).add(text));
    }
    Random random = new Random();
    int interrupted = 0;
    for (int kill = 0; kill < KILLS; kill++) {
      startAndKillWriter(output, random);
      int temporary = 0;
      Map<String, String> found = readFilesOnDisk(output);
      for (Map.Entry<String, String> file : found.entrySet()) {
        Path name = Path.of(file.getKey());
        if (!foreign.containsKey(file.getKey())
            && GeneratedFileMarkers.isTemporary(name.getFileName().toString())) {
          temporary++;
        } else {
          assertTrue(
              whole.getOrDefault(file.getKey(), Set.of()).contains(file.getValue()),
              () -> file.getKey() + " is incomplete: " + file.getValue().length() + " characters");
        }
      }
      assertTrue(found.keySet().containsAll(foreign.keySet()));
      interrupted += temporary > 0 ? 1 : 0;
      GeneratedOutput next = compiledOutput(random.nextInt(VARIANTS));
      writeOutput(output, next, () -> {});
      Map<String, String> repaired = new TreeMap<>(expectedFiles(next));
      repaired.putAll(foreign);
      assertEquals(repaired, readFilesOnDisk(output));
    }
    assertTrue(interrupted > 0, "no kill interrupted a write");
  }

  private static void startAndKillWriter(Path output, Random random) throws Exception {
    Process child = new ProcessBuilder(
            JAVA.toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-cp",
            System.getProperty("java.class.path"),
            Writer.class.getName(),
            output.toString())
        .redirectErrorStream(true)
        .start();
    try (BufferedReader lines = child.inputReader()) {
      // The first round may find nothing to write.
      assertEquals("0", lines.readLine());
      assertEquals("1", lines.readLine());
      Thread.sleep(random.nextInt(25), random.nextInt(1_000_000));
      assertTrue(child.isAlive());
    } finally {
      child.destroyForcibly().waitFor();
    }
  }

  private static void writeOutput(
      Path output, GeneratedOutput generatedOutput, Runnable beforeWrite) {
    Findings findings = new Findings();
    BundleStore store = new BundleStore(output, "deploy");
    boolean isWritten = store
        .compare(generatedOutput, findings)
        .flatMap(found -> {
          beforeWrite.run();
          return store.write(found, findings);
        })
        .isPresent();
    assertTrue(isWritten, findings.sorted()::toString);
  }

  /** Returns a test output whose file names and contents depend on the variant. */
  private static GeneratedOutput compiledOutput(int variant) {
    List<Bundle> bundles = new ArrayList<>();
    for (String directory : List.of("a", "b")) {
      Map<String, String> manifests = new TreeMap<>();
      for (int i = 0; i < 6; i++) {
        manifests.put("file-" + i + ".yaml", ("text: " + variant + "\n").repeat(500 * i + variant));
      }
      manifests.put("only-" + variant + ".yaml", "text: 1\n");
      bundles.add(Bundle.of(directory, manifests));
    }
    return new GeneratedOutput(bundles, "image:" + variant + "\n", true);
  }

  private static Map<String, String> expectedFiles(GeneratedOutput generatedOutput) {
    Map<String, String> files =
        new TreeMap<>(Map.of(GeneratedOutput.IMAGE_LIST_FILE, generatedOutput.imageListText()));
    for (Bundle bundle : generatedOutput.bundles()) {
      bundle.files().forEach((name, text) -> files.put(bundle.directory() + "/" + name, text));
    }
    return files;
  }

  private static Map<String, String> readFilesOnDisk(Path output) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(output)) {
      for (Path path : paths.filter(Files::isRegularFile).toList()) {
        files.put(output.relativize(path).toString().replace('\\', '/'), Files.readString(path));
      }
    }
    return files;
  }
}
