package io.github.kafkak3s.lint;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.manifests.LintContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Loads the test cases of each rule. Most cases are written as a {@link Mutation} of another
 * bundle, in {@code lint/cases/<ID>.txt}. A case that has its own files is stored in a directory
 * {@code lint/cases/<ID>/<name>}.
 *
 * <p>Cases named {@code bad-…} and {@code good-…} test a single rule. Any other case introduces a
 * mistake into a valid bundle and lists every resulting finding.
 */
public final class RuleCases {
  private static final String CASES_DIRECTORY = "lint/cases";
  private static final String SUFFIX = ".txt";

  private RuleCases() {}

  /** Returns the ids of the rules that have cases, sorted. */
  static List<String> ruleIds() throws IOException {
    try (Stream<Path> entries = Files.list(CaseFiles.groupDirectory(CASES_DIRECTORY))) {
      return entries
          .map(entry -> entry.getFileName().toString().replace(SUFFIX, ""))
          .sorted()
          .distinct()
          .toList();
    }
  }

  /** Returns the {@code bad-…} and {@code good-…} cases of a rule, by name. */
  static SortedMap<String, RuleCase> forRule(String id) throws IOException {
    SortedMap<String, RuleCase> cases = new TreeMap<>();
    Map<String, MutationBase> bases = new HashMap<>();
    bases.put("nothing", new MutationBase(new TreeMap<>(), LintContext.NONE));
    for (Mutation each : readMutations(id)) {
      if (isSingleRuleCase(each.name())) {
        if (!bases.containsKey(each.base())) {
          bases.put(each.base(), MutationBase.read(each.base()));
        }
        RuleCase made = each.applyTo(each.withContext(bases.get(each.base())));
        cases.put(each.name(), made);
        bases.put(each.name(), new MutationBase(made.texts(), made.context()));
      }
    }
    if (Files.isDirectory(CaseFiles.groupDirectory(CASES_DIRECTORY).resolve(id))) {
      for (Path directory : CaseFiles.cases(CASES_DIRECTORY + "/" + id)) {
        cases.put(
            directory.getFileName().toString(), RuleCase.read(CaseFiles.readFiles(directory)));
      }
    }
    return cases;
  }

  /** Returns the mutations of valid bundles, for all rules. */
  static List<Mutation> mutations() throws IOException {
    List<Mutation> mutations = new ArrayList<>();
    for (String id : ruleIds()) {
      readMutations(id).stream()
          .filter(each -> !isSingleRuleCase(each.name()))
          .forEach(mutations::add);
    }
    return mutations;
  }

  /** Returns the manifests of every {@code bad-…} and {@code good-…} case, as one map per case. */
  public static List<SortedMap<String, String>> manifestsOfAllCases() throws IOException {
    List<SortedMap<String, String>> texts = new ArrayList<>();
    for (String id : ruleIds()) {
      forRule(id).values().forEach(each -> texts.add(each.texts()));
    }
    return texts;
  }

  private static boolean isSingleRuleCase(String name) {
    return name.startsWith("bad-") || name.startsWith("good-");
  }

  private static List<Mutation> readMutations(String id) throws IOException {
    Path file = CaseFiles.groupDirectory(CASES_DIRECTORY).resolve(id + SUFFIX);
    return Files.exists(file) ? Mutation.read(file) : List.of();
  }
}
