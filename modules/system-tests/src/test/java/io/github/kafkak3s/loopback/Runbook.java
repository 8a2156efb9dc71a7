package io.github.kafkak3s.loopback;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.lint.RulePages;
import io.github.kafkak3s.operations.runbook.AgentVariant;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;

/** The code blocks of a documentation page, by default the shell commands. */
public record Runbook(String page, List<String> blocks) {
  /** Reads a page by its path relative to the repository root. */
  public static Runbook of(String page) throws IOException {
    return inLanguage(page, "sh");
  }

  /** Reads a page as {@code explain} prints it for a cluster with the agent. */
  public static Runbook withAgent(String page) {
    return of(page, AgentVariant.read(pageName(page), RulePages::readPage).orElseThrow());
  }

  static String pageName(String page) {
    return page.substring("docs/".length(), page.length() - ".md".length());
  }

  /** Reads the code blocks of a page that are in a language such as {@code yaml}. */
  public static Runbook inLanguage(String page, String language) throws IOException {
    return parse(page, Files.readString(CaseFiles.repositoryRoot().resolve(page)), language);
  }

  /** Extracts the {@code sh} code blocks from the text of a page. */
  public static Runbook of(String page, String text) {
    return parse(page, text, "sh");
  }

  private static Runbook parse(String page, String text, String language) {
    List<String> blocks = new ArrayList<>();
    StringBuilder block = null;
    int indent = 0;
    for (String line : text.lines().toList()) {
      if (block == null && line.strip().equals("```" + language)) {
        block = new StringBuilder();
        indent = line.indexOf('`');
      } else if (block != null && line.strip().equals("```")) {
        blocks.add(block.toString());
        block = null;
      } else if (block != null) {
        block.append(line.substring(Math.min(indent, line.length()))).append('\n');
      }
    }
    return new Runbook(page, List.copyOf(blocks));
  }

  /**
   * Returns the only code block that contains the given text, after applying the edits.
   *
   * @param edits alternating search strings and their replacements
   */
  public String findBlock(String text, String... edits) {
    List<String> found = blocks.stream().filter(each -> each.contains(text)).toList();
    if (found.size() != 1) {
      throw new AssertionError(found.size() + " blocks of " + page + " hold " + text);
    }
    String block = found.get(0);
    for (int i = 0; i < edits.length; i += 2) {
      if (!block.contains(edits[i])) {
        throw new AssertionError(edits[i] + " is not in " + block);
      }
      block = block.replace(edits[i], edits[i + 1]);
    }
    return block;
  }
}
