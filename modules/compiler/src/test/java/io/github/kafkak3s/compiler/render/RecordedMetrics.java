package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The names and labels of the metrics that a real exporter has served. */
final class RecordedMetrics {
  /** The metric and label names recorded by {@link MetricsAllReleasesTest}. */
  static final Path EXPORTED_METRICS = CaseFiles.groupDirectory("metrics/exported.txt");

  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"(?:[^\"\\\\]|\\\\.)*\"");

  private RecordedMetrics() {}

  /** Compares an exporter's metric and label names with the golden file, or updates that file. */
  static void assertMatchesRecordedMetrics(String version, String exporterOutput)
      throws IOException {
    Set<String> metrics = exporterOutput
        .lines()
        .filter(line -> !line.startsWith("#"))
        .map(line -> line.replaceFirst("\\{.*", "") + " "
            + LABEL
                .matcher(line)
                .results()
                .map(found -> found.group(1))
                .sorted()
                .toList())
        .collect(Collectors.toCollection(TreeSet::new));
    GoldenFiles.assertFileMatches(
        EXPORTED_METRICS, "# " + version + "\n" + String.join("\n", metrics) + "\n");
  }
}
