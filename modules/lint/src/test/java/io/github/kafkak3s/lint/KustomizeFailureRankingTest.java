package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.manifests.LintContext;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that an error that makes the Kustomize build fail ranks above errors in the pods, because
 * those pods are never created.
 */
class KustomizeFailureRankingTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      KK9005 | resources: [kafka.yaml, absent.yaml]                      | {}
      KK1008 | resources: [kafka.yaml, other.yaml]                       | {kind: Service}
      KK1008 | resources: [kafka.yaml, other.yaml]                       | {unclosed
      KK1005 | resources: [kafka.yaml, other.yaml]                       | {apiVersion: v1, kind: A, kind: Namespace, metadata: {name: a}}
      KK1004 | {resources: [kafka.yaml], images: [{name: a, newTag: 4}]} | {}
      """)
  void errorThatStopsKustomizeHasWorstImpact(String rule, String kustomization, String other)
      throws IOException {
    Map<String, String> texts = new TreeMap<>(MutationBase.read("one-node").texts());
    texts.compute("kafka.yaml", (name, text) -> text.replace("1@localhost", "2@localhost"));
    texts.put("kustomization.yaml", kustomization);
    texts.put("other.yaml", other);
    LintInput input = Bundles.parse(texts, LintContext.NONE);
    List<ObjectFinding> findings = Bundles.runRules(RegisteredRule.all(), input);

    assertTrue(findings.stream().anyMatch(each -> each.finding().impact() == Impact.CANNOT_RUN));
    assertEquals(
        "is not deployed, because the manifests cannot be applied (" + rule + ")",
        new StartBlockers(new BundleFindings(input, findings, List.of(), List.of(), 0))
            .describeBlockingErrors(input.bundle().clusters().get(0))
            .orElseThrow());
  }
}
