package io.github.kafkak3s.compiler.plan;

import static io.github.kafkak3s.compiler.transition.GeneratedCommit.first;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.plan.Change.Section;
import io.github.kafkak3s.compiler.transition.GeneratedCommit;
import io.github.kafkak3s.compiler.transition.Transitions;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.manifests.bundle.Bundle;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the planned deletions after reverts, merges and several runs of {@code generate}. */
class RetentionPlanTest {
  @ParameterizedTest
  @CsvSource({
    "retention.ms: 365d, retention.ms: 7d, 365 days -> 7 days",
    "retention.bytes: 2GiB, retention.bytes: 1GiB, '2 GiB -> 1 GiB (deletes only whole segments, never the newest)'",
    "cleanup.policy: compact, cleanup.policy: delete, unlimited -> 7 days"
  })
  void listsReductionOfNewlyDeclaredTopic(String higher, String lower, String loss) {
    GeneratedCommit base = first("topics: {other: {}}");
    String plan = deletions(base, base.next(ledger(higher)).next(ledger(lower)));
    assertTrue(plan.contains(loss + ", if the topic already exists"), plan);
    assertEquals("", deletions(base, base.next(ledger(lower))));
  }

  @Test
  void doesNotReportRevertedDefaultAsHeld() {
    GeneratedCommit base = first(ledger("retention.ms: 7d"));
    GeneratedCommit raised =
        base.next("config: {log.retention.bytes: -1}", ledger("retention.ms: 30d"));
    String plan = deletions(raised, base);
    assertTrue(plan.contains("holds the change of the retention time"), plan);
    assertFalse(plan.contains("holds the change of the size"), plan);
    String findings = base.checkAgainst(raised).toString();
    assertTrue(
        findings.contains("only the current retention time, so Kafka still deletes"), findings);
  }

  @Test
  void showsDeclaredChangeAndRequestOfIntermediateCommit() {
    GeneratedCommit base = first(ledger(""));
    String plan =
        deletions(base, base.next(ledger("retention.ms: 14d")).next(ledger("retention.ms: 10d")));
    assertTrue(plan.contains("7 days -> 10 days"), plan);
    assertTrue(plan.contains("if the live retention time is above 10 days (up to 14 days)"), plan);
  }

  @Test
  void listsLowerDefaultOfPoolThatIsNotTheStrictest() {
    String pool =
        "\nenvironments: {kafka: {spec: {nodePools: {extra: {config: {log.retention.ms: %s}}}}}}";
    GeneratedCommit base = first(pool.formatted("30d"));
    assertTrue(deletions(base, base.next(pool.formatted("20d"))).contains("30 days -> 20 days"));
  }

  @ParameterizedTest
  @CsvSource({"true, true", "[expiredRecords], true", "false, false"})
  void listsRestoreThatEndsSuspension(String allowPartial, boolean deletes) {
    String backup = "backup: {repository: 'pvc:backups/kafka'}";
    String restore = "restore: {before: 2026-01-0%sT00:00:00Z, allowPartial: %s}";
    GeneratedCommit base = first(backup, restore.formatted(1, false));
    assertEquals(
        deletes,
        !deletions(base, base.next(backup, restore.formatted(2, allowPartial))).isEmpty());
  }

  @Test
  void listsDeletionThatIntermediateCommitsHaveRenewed() {
    String absent = "topics: {ledger: {state: absent}}";
    GeneratedCommit base = first(ledger("")).nextAfter("first", absent);

    assertEquals(base, base.nextAfter("second", absent));
    assertTrue(
        deletions(base, base.next(ledger("")).nextAfter("third", absent)).contains("deleted"));
  }

  @Test
  void listsAbandonedBackups() {
    String backup = "backup: {repository: 'pvc:backups/kafka'%s}";
    GeneratedCommit base = first(backup.formatted(""));
    GeneratedCommit abandoned = base.next(backup.formatted(", startOver: 2026-01-01T00:00:00Z"));
    assertTrue(deletions(base, abandoned).contains("abandons the backups"));
    assertEquals("", deletions(abandoned, base));
    assertEquals("", deletions(base, base.next("namespace: {create: false}")));
  }

  @Test
  void carriesReleasedRequestUnchangedAndDoesNotRepeatReleasedDeletion() {
    String topics = "topics: {ledger: {config: {retention.ms: 5d}}, gone: {state: absent}%s}";
    String request = "replaces ledger time=2592000000 id=594039e04773";
    GeneratedCommit released = edit(
        first(topics.formatted("")),
        text -> text.replaceAll(" id=\\w+", "")
            .replace("# begin ledger", request)
            .replaceAll(" +# (begin|end) .*\n", ""));
    GeneratedCommit next = released.next(topics.formatted(", other: {}"));
    assertTrue(next.stateLines().containsAll(List.of(request, "topic gone absent guarded")));
    assertEquals("", deletions(released, next));
  }

  @Test
  void mergeDoesNotRepeatReductionOfOneSide() {
    String lower = ledger("retention.ms: 5000");
    GeneratedCommit main = first(ledger("retention.ms: 9000")).next(lower);
    GeneratedCommit conflict = edit(
        main,
        text -> text.replaceAll(
            " {4}replaces ledger .*\n {4}topic ledger .*\n",
            "<<<<<<< HEAD\n    topic ledger retention.ms=9000\n=======\n$0>>>>>>> main\n"));
    GeneratedCommit merged = conflict.next(lower);
    assertEquals(main.stateLines(), merged.stateLines());
    assertEquals(
        "~ topic ledger  retention time 9 seconds -> 5 seconds", deletions(conflict, merged));
  }

  private static String ledger(String config) {
    return "topics: {ledger: {config: {" + config + "}}}";
  }

  private static GeneratedCommit edit(GeneratedCommit commit, UnaryOperator<String> edit) {
    TreeMap<String, String> files = new TreeMap<>(commit.bundle().files());
    files.replaceAll((name, text) -> edit.apply(text));
    return new GeneratedCommit(new Bundle("kafka", files));
  }

  private static String deletions(GeneratedCommit before, GeneratedCommit after) {
    Planner planner = new Planner();
    Transitions.compareBundles(
        before.asCommitted(), List.of(after.bundle()), Set.of(), new Findings(), planner);
    List<Change> changes = planner.changesByDirectory().get("kafka").stream()
        .filter(change -> change.section() == Section.DELETES_RECORDS)
        .toList();
    return String.join("\n", ChangeTable.format(changes));
  }
}
