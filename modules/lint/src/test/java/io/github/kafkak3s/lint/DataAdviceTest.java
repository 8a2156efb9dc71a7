package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.Finding;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that no help text endangers records without saying so. */
class DataAdviceTest {
  private static final String DATA_VOLUME = "/var/lib/kafka/data";

  /** Matches advice that mounts, deletes, replaces or formats storage, or limits its content. */
  private static final Pattern TOUCHES_STORAGE = Pattern.compile(
      "(?i)emptyDir|\\bPVC|volumeClaimTemplates|PersistentVolume|storageClassName|log.dirs?\\b"
          + "|\\b(?:re)?format\\b|\\bdelete\\b|retention.bytes|\\bmount\\b");

  /**
   * The rules that give such advice without {@link Reporter#MOVE_WARNING}, and why it is safe. Add
   * a rule only after asking what its advice does if the path or object holds Kafka's data, and
   * list it in tools/advice-audit.md.
   */
  private static final Map<String, String> REVIEWED = Map.ofEntries(
      Map.entry("KK1002", "the API server rejects the pods, so they have no data"),
      Map.entry("KK1011", "keeps the namespace of a running StatefulSet"),
      Map.entry("KK1012", "nothing mounts the volume, and removing a template keeps its PVCs"),
      Map.entry("KK1014", "mounts config files and Secrets"),
      Map.entry("KK2113", "no disk has been formatted"),
      Map.entry("KK2116", "formats fewer disks"),
      Map.entry("KK2117", "formats fewer disks"),
      Map.entry("KK2118", "removes a command that deletes data"),
      Map.entry("KK2120", "keeps the same volume"),
      Map.entry("KK3004", "formats only disks on which Kafka has never started"),
      Map.entry("KK3012", "removes the setting that Kafka ignores"),
      Map.entry("KK4004", "mounts a config file"),
      Map.entry("KK4005", "mounts a config file that does not change the log directories"),
      Map.entry("KK4006", "moves a mount of config files"),
      Map.entry("KK4012", "see neverAdvisesAnEmptyDirOverData"),
      Map.entry("KK4013", "keeps the log directory and the cluster id"),
      Map.entry("KK5008", "--cascade=orphan keeps pods and PVCs"),
      Map.entry("KK5016", "--cascade=orphan keeps pods and PVCs"),
      Map.entry("KK5019", "deletes a Secret that cert-manager issues again"),
      Map.entry("KK6001", "an existing PVC keeps its class"),
      Map.entry("KK6002", "says that Kafka deletes the oldest records"),
      Map.entry("KK6003", "keeps the directory of a volume that has records"),
      Map.entry("KK6005", "retains PVCs"),
      Map.entry("KK6007", "changes only the access mode"),
      Map.entry("KK6008", "removes a mount that hides data, and refers to the steps"),
      Map.entry("KK6009", "warns of the move, or says that a new volume is empty"),
      Map.entry("KK6010", "warns of the loss, or refers to the steps"),
      Map.entry("KK6011", "retains volumes"),
      Map.entry("KK6014", "changes unbound PVCs, and says that removing a PVC deletes its data"),
      Map.entry("KK7001", "--cascade=orphan keeps pods and PVCs"),
      Map.entry("KK7003", "--cascade=orphan keeps pods and PVCs"),
      Map.entry(
          "KK7015", "concerns a volume whose pod is Pending, and says that a new one is empty"),
      Map.entry("KK7023", "skips formatted disks"),
      Map.entry("KK8002", "deletes a Secret that nothing reads"),
      Map.entry("KK8006", "mounts config files"),
      Map.entry("KK8007", "mounts a Secret"),
      Map.entry("KK8015", "concerns only disks that are not formatted yet"),
      Map.entry("KK8021", "mounts a Secret"),
      Map.entry("KK9005", "deletes a file that is not applied"),
      Map.entry("KK9008", "--cascade=orphan keeps pods and PVCs"),
      Map.entry("KK9010", "adds fields that the API server sets anyway"),
      Map.entry("KK9011", "protects objects from deletion"),
      Map.entry("KK9012", "--cascade=orphan keeps pods and PVCs"));

  @Test
  void adviceAboutStorageWarnsOrHasBeenReviewed() throws IOException {
    Map<String, String> unreviewed = new TreeMap<>();
    for (String id : RuleCases.ruleIds()) {
      for (RuleCase each :
          REVIEWED.containsKey(id) ? List.<RuleCase>of() : RuleCases.forRule(id).values()) {
        Bundles.runRules(Bundles.rulesWithIds(id), Bundles.parse(each.texts(), each.context()))
            .stream()
            .map(found -> found.finding().help())
            .filter(help -> TOUCHES_STORAGE.matcher(help).find())
            .filter(help -> !help.endsWith(Reporter.MOVE_WARNING))
            .forEach(help -> unreviewed.put(id, help));
      }
    }
    assertEquals(Map.of(), unreviewed);
  }

  /** Points each setting that names a writable path to the data, on a read-only volume. */
  @ParameterizedTest
  @CsvSource({
    "LOG_DIR, %s",
    "LOG_DIR, %s/logs",
    "LOG_DIR, %s/logs/__cluster_metadata-0",
    "KAFKA_OPTS, -Djava.io.tmpdir=%s/logs",
    "KAFKA_OPTS, -DZstdTempFolder=%s/logs/orders-0"
  })
  void neverAdvisesAnEmptyDirOverData(String variable, String value) throws IOException {
    List<Finding> findings = lint(
        "env:",
        "securityContext: {readOnlyRootFilesystem: true}\n        env:\n        - {name: %s, value: \"%s\"}"
            .formatted(variable, value.formatted(DATA_VOLUME)),
        "mountPath: " + DATA_VOLUME,
        "readOnly: true, mountPath: " + DATA_VOLUME);
    List<String> about = findings.stream()
        .filter(finding -> finding.rule().id().equals("KK4012"))
        .filter(finding -> finding.message().contains(DATA_VOLUME)
            || finding.related().stream().anyMatch(each -> each.text().contains(DATA_VOLUME)))
        .map(Finding::help)
        .toList();
    assertEquals(1, about.size(), findings::toString);
    assertFalse(about.get(0).contains("emptyDir at " + DATA_VOLUME), about::toString);
    assertTrue(
        !variable.equals("LOG_DIR") || about.get(0).startsWith("remove readOnly"), about::toString);
  }

  /** Kafka ignores these variables, so correcting the name changes its log directory. */
  @ParameterizedTest
  @CsvSource({
    "KAFKA_CFG_LOG_DIRS, KK4017",
    "LOG_DIRS, KK3008",
    "KAFKA_LOG__DIRS, KK4010",
    "KAFKA_LOG_DIRZ, KK3008"
  })
  void warnsIfCorrectingANameMovesTheData(String variable, String id) throws IOException {
    List<String> helps = lint("KAFKA_LOG_DIRS", variable).stream()
        .filter(finding -> finding.rule().id().equals(id))
        .map(Finding::help)
        .toList();
    assertEquals(1, helps.size());
    assertTrue(helps.get(0).endsWith(Reporter.MOVE_WARNING), helps::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "apache/kafka:4.1.1, /var/lib/kafka",
    "apache/kafka:3.9.1, /var/lib",
    "confluentinc/cp-kafka:8.0.0, /var/lib/kafka"
  })
  void warnsThatMountingAHiddenPvcDeletesRecords(String image, String mount) throws IOException {
    String help = helpOf(
        "KK6010",
        lint("apache/kafka:4.1.1", image, "mountPath: " + DATA_VOLUME, "mountPath: " + mount));
    assertTrue(help.contains("deletes the records"), help);
  }

  /** Before Kafka 3.7, a minimum above an existing topic's replication factor stops its writes. */
  @ParameterizedTest
  @CsvSource({"confluentinc/cp-kafka:7.6.0", "confluentinc/cp-kafka:7.4.0", "apache/kafka:4.1.1"})
  void addsReplicasBeforeItRaisesTheMinimum(String image) throws IOException {
    String help = helpOf("KK3503", lint("apache/kafka:4.1.1", image, "replicas: 1", "replicas: 3"));
    assertTrue(help.contains("first give existing topics at least 3 replicas"), help);
  }

  private static String helpOf(String id, List<Finding> findings) {
    return findings.stream()
        .filter(each -> each.rule().id().equals(id))
        .findFirst()
        .orElseThrow()
        .help();
  }

  /** Lints a single node, after replacing each odd argument with the argument that follows it. */
  private static List<Finding> lint(String... replacements) throws IOException {
    MutationBase base = MutationBase.read("one-node");
    SortedMap<String, String> texts = new TreeMap<>(base.texts());
    for (int i = 0; i < replacements.length; i += 2) {
      texts.put(
          "kafka.yaml", texts.get("kafka.yaml").replace(replacements[i], replacements[i + 1]));
    }
    return RuleCase.of(texts, base.context()).findings();
  }
}
