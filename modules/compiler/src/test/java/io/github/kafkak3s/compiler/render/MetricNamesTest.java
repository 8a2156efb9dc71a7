package io.github.kafkak3s.compiler.render;

import static io.github.kafkak3s.compiler.render.RecordedMetrics.EXPORTED_METRICS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.CaseFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the alerts and the dashboard use only metrics that appear in the recorded output of
 * the real exporter.
 */
class MetricNamesTest {
  private static final Path TEMPLATES = CaseFiles.repositoryRoot()
      .resolve("modules/compiler/src/main/resources/io/github/kafkak3s/compiler/render/metrics");
  private static final Pattern METRIC = Pattern.compile(
      "(\\b(?:kafka_(?!cluster\\b)|tlscheck_)\\w+)(\\{kafka_cluster=\\\\?\"@cluster@\\\\?\"[,}])?");
  private static final Pattern GROUPING_LABELS = Pattern.compile("(?:by|on) \\(([a-z, ]+)\\)");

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
