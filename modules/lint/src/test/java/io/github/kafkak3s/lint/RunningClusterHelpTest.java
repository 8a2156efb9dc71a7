package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.kafkak3s.manifests.LintContext;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that help which a running cluster cannot simply follow says so. */
class RunningClusterHelpTest {
  private static final String JOB = """
      apiVersion: batch/v1
      kind: Job
      metadata: %s
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
            - name: topics
              image: apache/kafka:4.1.1
              command: [/opt/kafka/bin/kafka-topics, --bootstrap-server, "kafka:9092", --list]
      """;

  /** Checks each finding of the rule's cases whose help matches the pattern. */
  @ParameterizedTest
  @CsvSource(delimiter = '#', textBlock = """
      KK6001 # . # is immutable
      KK6002 # request a volume # --cascade=orphan
      KK6007 # ^use ReadWriteOnce # is immutable|are immutable|-Drule=KK6007
      KK6009 # directory of its own # is immutable
      KK6014 # volumeBindingMode|accessModes|selector|volumeName|they match # is immutable
      KK6016 # . # new PVC
      KK5005 # . # closes every other port|keep them open
      KK8001 # ^require # In a running cluster
      """)
  void helpNamesTheObstacle(String id, String advice, String obstacle) throws IOException {
    List<String> helps = RuleCases.forRule(id).values().stream()
        .filter(each -> !each.context().isGenerated())
        .flatMap(each -> helps(id, each.texts(), each.context()).stream())
        .filter(Pattern.compile(advice).asPredicate())
        .toList();

    assertFalse(helps.isEmpty());
    assertEquals(
        List.of(),
        helps.stream().filter(Pattern.compile(obstacle).asPredicate().negate()).toList());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '#', textBlock = """
      {name: topics} # true
      {name: topics-3f9a1c2} # false
      {name: topics, annotations: {argocd.argoproj.io/hook: Sync}} # false
      """)
  void helpInAJobAsksForANewNameUnlessTheJobIsReplacedAnyway(String metadata, boolean asks) {
    List<String> helps = helps(
        "KK1014",
        Map.of("job.yaml", JOB.formatted(metadata), "kafka.yaml", broker("")),
        LintContext.NONE);

    assertEquals(
        List.of(asks),
        helps.stream().map(help -> help.contains("give the Job a new name")).toList());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void helpInAnImmutableConfigMapAsksForANewName(boolean isImmutable) {
    String manifests = broker(
            "command: [kafka-server-start.sh, /conf/s.properties], volumeMounts: [{name: conf, mountPath: /conf}]")
        + """
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: conf}
        immutable: %s
        data: {s.properties: num.partitionz=3}
        """.formatted(isImmutable);

    List<String> helps = helps("KK3008", Map.of("kafka.yaml", manifests), LintContext.NONE);

    assertEquals(
        List.of(isImmutable),
        helps.stream().map(help -> help.contains("rename it")).toList());
  }

  @Test
  void helpThatAddsAPvcTemplateExplainsHowToReplaceTheStatefulSet() {
    List<String> helps = helps("KK6008", Map.of("kafka.yaml", broker("")), LintContext.NONE);

    assertEquals(
        List.of(true),
        helps.stream().map(help -> help.contains("--cascade=orphan")).toList());
  }

  private static String broker(String containerFields) {
    return """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: kafka}
        spec:
          template:
            spec:
              volumes: [{name: conf, configMap: {name: conf}}]
              containers: [{name: kafka, image: "apache/kafka:4.1.1", %s}]
        """.formatted(containerFields);
  }

  private static List<String> helps(String id, Map<String, String> texts, LintContext context) {
    return Bundles.runRules(Bundles.rulesWithIds(id), Bundles.parse(texts, context)).stream()
        .map(each -> each.finding().help())
        .toList();
  }
}
