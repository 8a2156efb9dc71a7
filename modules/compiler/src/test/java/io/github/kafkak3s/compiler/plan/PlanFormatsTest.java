package io.github.kafkak3s.compiler.plan;

import static io.github.kafkak3s.compiler.plan.PlanReports.consoleText;
import static io.github.kafkak3s.compiler.plan.PlanReports.reportOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.compiler.plan.Change.Action;
import io.github.kafkak3s.compiler.plan.Change.Section;
import io.github.kafkak3s.compiler.plan.Change.Subject;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlanFormatsTest {
  @Test
  void consoleShortensEverySectionExceptDeletedRecords() {
    List<Change> changes = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      changes.add(topic(Section.TOPICS, "new" + i));
      changes.add(topic(Section.DELETES_RECORDS, "old" + i));
    }
    PlanReport report = reportOf(new Plan("prod", changes, List.of()));
    String console = consoleText(report);

    assertEquals(50, console.lines().filter(line -> line.contains("topic old")).count());
    assertEquals(20, console.lines().filter(line -> line.contains("topic new")).count());
    assertTrue(console.contains("... and 30 more in plan.md"), console);
    assertTrue(MarkdownPlan.format(report).contains("topic new49"));
  }

  @Test
  void environmentsWithEqualChangesShareOnePlan() {
    List<Change> shared = List.of(topic(Section.TOPICS, "orders"));
    String console = consoleText(reportOf(
        new Plan("dev", shared, List.of()),
        new Plan("prod", List.of(topic(Section.TOPICS, "audit")), List.of()),
        new Plan("test", shared, List.of()),
        new Plan("unchanged", List.of(), List.of())));

    assertEquals(
        List.of("Plan for dev and test, compared with main", "Plan for prod, compared with main"),
        console.lines().filter(line -> line.startsWith("Plan for")).toList());
  }

  @Test
  void namesCannotLeaveTheirCodeBlockInMarkdown() {
    Change change = topic(Section.TOPICS, "a\n```\n<img src=x> @team");
    String markdown =
        MarkdownPlan.format(reportOf(new Plan("`*prod*", List.of(change), List.of())));

    List<String> block =
        markdown.lines().dropWhile(line -> !line.equals("````diff")).toList();
    assertTrue(block.get(1).endsWith("<img src=x> @team"), markdown);
    assertEquals("````", block.get(2));
    assertTrue(markdown.contains("### `` `*prod* ``"), markdown);
  }

  private static Change topic(Section section, String name) {
    return Change.named(section, Action.CHANGE, Subject.TOPIC, name, List.of());
  }
}
