package io.github.kafkak3s.compiler;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import io.github.kafkak3s.LinePatch;
import io.github.kafkak3s.compiler.version.BundledProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Compares compiled bundles with golden files byte for byte. The {@code smallest} case stores its
 * full output in deploy/. Each other case stores a deploy.patch against the output of
 * {@code smallest} or of an earlier case. The patches treat each ConfigMap entry as a separate
 * file.
 */
class GoldenBundlesTest {
  private static final String SMALLEST = "smallest";

  @TestFactory
  Stream<DynamicTest> compiledBundlesMatchGoldenFiles() throws IOException {
    SortedMap<String, String> smallest =
        compileWithJarPlaceholders(CaseFiles.groupDirectory(GoldenBundles.GROUP).resolve(SMALLEST));
    SortedMap<String, String> told = new TreeMap<>();
    return CaseFiles.cases(GoldenBundles.GROUP).stream()
        .map(directory -> dynamicTest(directory.getFileName().toString(), () -> {
          if (directory.endsWith(SMALLEST)) {
            GoldenFiles.assertDirectoryMatches(directory.resolve("deploy"), smallest);
          } else {
            SortedMap<String, String> entries =
                splitConfigMapEntries(compileWithJarPlaceholders(directory));
            String patch = LinePatch.diff(splitConfigMapEntries(smallest), told, entries);
            entries.forEach((name, text) -> told.put(directory.getFileName() + "/" + name, text));
            GoldenFiles.assertFileMatches(directory.resolve("deploy.patch"), patch);
          }
        }));
  }

  /**
   * Compiles a test case and replaces the Base64 content of each jar with a placeholder. The digest
   * next to each jar still identifies its bytes.
   */
  private static SortedMap<String, String> compileWithJarPlaceholders(Path directory) {
    SortedMap<String, String> texts = GoldenBundles.outputFiles(GoldenBundles.compile(directory));
    for (BundledProgram program : BundledProgram.values()) {
      for (BundledProgram.Jar jar : program.jars()) {
        texts.replaceAll((name, text) -> text.replace(jar.base64(), "BASE64"));
      }
    }
    return texts;
  }

  private static SortedMap<String, String> splitConfigMapEntries(SortedMap<String, String> texts) {
    SortedMap<String, String> entries = new TreeMap<>();
    texts.forEach((name, text) -> {
      String entry = name;
      for (String part : text.split("(?m)(?=^  \\S+: \\|$)")) {
        entry = part.startsWith("  ") ? name + "/" + part.strip().split(":")[0] : entry;
        entries.put(entry, part);
      }
    });
    return entries;
  }
}
