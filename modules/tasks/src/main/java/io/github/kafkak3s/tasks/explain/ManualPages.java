package io.github.kafkak3s.tasks.explain;

import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.lint.RulePages;
import io.github.kafkak3s.operations.runbook.AgentVariant;
import io.github.kafkak3s.tasks.TaskFailureException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Resolves the page names that {@code explain -Dpage} accepts. */
final class ManualPages {
  private static final String EXTENSION = ".md";
  private static final String INDEX = "README.md";
  private static final Pattern PAGE_LINK = Pattern.compile("]\\(([a-z0-9-]+)\\.md\\)");

  /**
   * Maps former page names to current page names. Keep every entry, because users may have old
   * names in their scripts.
   */
  private static final Map<String, String> ALIASES = Map.of(
      "advice-audit", "data-safety",
      "changing-a-cluster", "running",
      "companions", "README",
      "ecosystem-tools", "README",
      "first-change", "quickstart",
      "group-settings", "consumer-groups",
      "growing", "scaling",
      "living-with-findings", "managing-findings",
      "outside", "external-access");

  private ManualPages() {}

  /**
   * Returns the current name of a page, given its name, its file name or an alias. A page in
   * {@code docs/agent} has the name of its main page.
   */
  static String canonicalName(String page) {
    String file = namesAgentVariant(page) ? page.substring(AgentVariant.DIRECTORY.length()) : page;
    String name =
        file.endsWith(EXTENSION) ? file.substring(0, file.length() - EXTENSION.length()) : file;
    return ALIASES.getOrDefault(name, name);
  }

  /** Returns whether a name such as {@code agent/power-cut} requests the agent's variant. */
  static boolean namesAgentVariant(String page) {
    return page.startsWith(AgentVariant.DIRECTORY);
  }

  /**
   * Returns the Markdown text of a page.
   *
   * @throws TaskFailureException if the page does not exist; the message lists the known pages
   */
  static String readPage(String name) throws TaskFailureException {
    return RulePages.readPage(name + EXTENSION).orElseThrow(() -> unknownPageException(name));
  }

  /** Returns a page's variant for clusters with the agent, if the page has one. */
  static Optional<String> readAgentVariant(String name) {
    return AgentVariant.read(name, RulePages::readPage);
  }

  /** Returns the sorted names of the pages that the manual's index links to. */
  static List<String> names() {
    return PAGE_LINK
        .matcher(RulePages.readPage(INDEX).orElseThrow())
        .results()
        .map(link -> link.group(1))
        .distinct()
        .sorted()
        .toList();
  }

  private static TaskFailureException unknownPageException(String name) {
    List<String> names = names();
    String hint = NearestName.didYouMeanHint(name, names);
    return new TaskFailureException("there is no page docs/%s.md%s\nAvailable pages: %s"
        .formatted(name, hint.isEmpty() ? "" : "; " + hint, String.join(", ", names)));
  }
}
