package io.github.kafkak3s.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.diagnostics.RuleTable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ReferencedRulesTest {
  @Test
  void everyReferencedRuleHasAPage() throws Exception {
    TreeSet<String> named = new TreeSet<>();
    for (Path source : StatusSources.files()) {
      Pattern.compile("KK[0-9]{4}")
          .matcher(Files.readString(source))
          .results()
          .map(MatchResult::group)
          .forEach(named::add);
    }
    assertTrue(named.size() > 10, named.toString());
    assertEquals(
        List.of(), named.stream().filter(id -> RuleTable.find(id).isEmpty()).toList());
  }
}
