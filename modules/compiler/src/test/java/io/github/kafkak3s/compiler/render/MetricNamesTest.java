package io.github.kafkak3s.compiler.render;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.GoldenFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the alerts and the dashboard use only metrics that appear in the recorded output of
 * the real exporter.
 */
class MetricNamesTest {
  /** The metric and label names recorded by {@link MetricsAllReleasesTest}. */
  private static final Path EXPORTED_METRICS = CaseFiles.groupDirectory("metrics/exported.txt");

  private static final Path TEMPLATES = CaseFiles.repositoryRoot()
      .resolve("modules/compiler/src/main/resources/io/github/kafkak3s/compiler/render/metrics");
  private static final Pattern METRIC = Pattern.compile(
      "(\\b(?:kafka_(?!cluster\\b)|tlscheck_)\\w+)(\\{kafka_cluster=\\\\?\"@cluster@\\\\?\"[,}])?");
  private static final Pattern GROUPING_LABELS = Pattern.compile("(?:by|on) \\(([a-z, ]+)\\)");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"(?:[^\"\\\\]|\\\\.)*\"");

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

  @ParameterizedTest
  @ValueSource(strings = {"alerts.yaml", "dashboard.json"})
  void usesOnlyExportedMetrics(String file) throws IOException {
    String told = Files.readString(EXPORTED_METRICS);
    String text = Files.readString(TEMPLATES.resolve(file));
    List<MatchResult> metrics = METRIC.matcher(text).results().toList();
    assertFalse(metrics.isEmpty());
    for (MatchResult metric : metrics) {
      assertEquals(metric.group(1) + " [", nameIfExported(told, metric.group(1) + " ["));
      assertFalse(metric.group(2) == null, () -> metric.group() + " of every cluster");
    }
    for (MatchResult labels : GROUPING_LABELS.matcher(text).results().toList()) {
      for (String label : labels.group(1).split(", ")) {
        assertEquals(label, nameIfExported(told, label));
      }
    }
  }

  private static String nameIfExported(String exportedMetrics, String word) {
    return exportedMetrics.contains(word) ? word : "";
  }
}
