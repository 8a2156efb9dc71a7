package io.github.kafkak3s.operations.runbook;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Builds the variant of a manual page for clusters with the agent. A page in {@code docs} describes
 * unmodified Kafka, and the page of the same name in {@code docs/agent} has the sections that
 * differ. On both pages, the paragraph after the title links to the other page.
 */
public final class AgentVariant {
  /** The directory of the agent's pages, relative to {@code docs}. */
  public static final String DIRECTORY = "agent/";

  private static final String PARAGRAPH_BREAK = "\n\n";
  private static final Pattern SECTION_START = Pattern.compile("\n+(?=## )");

  private AgentVariant() {}

  /**
   * Returns the complete variant of a page, or empty if the page is the same in both modes.
   *
   * @param name the page name, for example {@code power-cut}
   * @param files reads a file by its path relative to {@code docs}
   */
  public static Optional<String> read(String name, Function<String, Optional<String>> files) {
    String file = name + ".md";
    return files
        .apply(DIRECTORY + file)
        .flatMap(agentPage -> files.apply(file).map(page -> merge(page, agentPage)));
  }

  /** Returns a main page without the paragraph that links to its variant. */
  public static String withoutLinkToVariant(String mainPage) {
    String page = mainPage.replace("\r\n", "\n");
    List<String> paragraphs = new ArrayList<>(List.of(heading(page)));
    paragraphs.addAll(paragraphsAfterLink(page));
    return String.join(PARAGRAPH_BREAK, paragraphs);
  }

  /**
   * Merges the agent's page into the main page, by second-level sections. A section replaces the
   * section with the same heading. A new section goes before the next replacing section, or else to
   * the end. The agent's introduction follows the main introduction.
   */
  static String merge(String mainPage, String agentPage) {
    List<String> merged = sections(mainPage);
    List<String> agentSections = sections(agentPage.replace("](../", "]("));
    List<String> introduction = new ArrayList<>(List.of(heading(agentSections.get(0))));
    introduction.addAll(paragraphsAfterLink(merged.get(0)));
    introduction.addAll(paragraphsAfterLink(agentSections.remove(0)));
    merged.set(0, String.join(PARAGRAPH_BREAK, introduction));

    List<String> added = new ArrayList<>();
    for (String section : agentSections) {
      added.add(section);
      int replaced = merged.stream().map(AgentVariant::heading).toList().indexOf(heading(section));
      if (replaced >= 0) {
        merged.remove(replaced);
        merged.addAll(replaced, added);
        added.clear();
      }
    }
    merged.addAll(added);
    return String.join(PARAGRAPH_BREAK, merged) + "\n";
  }

  private static List<String> sections(String page) {
    return new ArrayList<>(
        SECTION_START.splitAsStream(page.replace("\r\n", "\n").strip()).toList());
  }

  private static String heading(String section) {
    return section.lines().findFirst().orElseThrow();
  }

  /** Returns an introduction's paragraphs without the title and the link to the other page. */
  private static List<String> paragraphsAfterLink(String introduction) {
    return Pattern.compile(PARAGRAPH_BREAK).splitAsStream(introduction).skip(2).toList();
  }
}
