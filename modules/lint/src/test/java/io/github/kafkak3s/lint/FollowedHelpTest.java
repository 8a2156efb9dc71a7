package io.github.kafkak3s.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Severity;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Follows help about the quorum and probes that {@link HelpTextTest} cannot turn into an edit.
 * {@code followed-help.txt} has pairs of {@link Mutation}s. The first causes a finding of the rule
 * in its heading. The second quotes that finding's help, with {@code …} for omissions, and makes
 * the quoted changes.
 */
class FollowedHelpTest {
  @TestFactory
  Stream<DynamicTest> helpResolvesFindingWithoutNewError() throws IOException {
    List<Mutation> steps = Mutation.read(CaseFiles.groupDirectory("lint/followed-help.txt"));
    return IntStream.iterate(0, i -> i < steps.size(), i -> i + 2)
        .mapToObj(i ->
            dynamicTest(steps.get(i).name(), () -> follow(steps.get(i), steps.get(i + 1))));
  }

  private static void follow(Mutation mistake, Mutation advice) throws IOException {
    RuleCase failing = mistake.applyTo(MutationBase.read(mistake.base()));
    Finding finding = failing.findings().stream()
        .filter(each -> each.rule().id().equals(mistake.name()))
        .findFirst()
        .orElseThrow();
    for (String quote : advice.name().split(" … ")) {
      assertTrue(finding.help().contains(quote), finding.help());
    }

    List<Finding> after =
        advice.applyTo(new MutationBase(failing.texts(), failing.context())).findings();

    assertEquals(
        List.of(),
        after.stream()
            .filter(each -> each.severity() == Severity.ERROR || each.rule().equals(finding.rule()))
            .toList());
  }
}
