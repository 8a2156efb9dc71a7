package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.Rule;
import io.github.kafkak3s.core.diagnostics.RuleTable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Loads the pages from {@code docs} and {@code docs/rules} that the build packages into the jar.
 */
public final class RulePages {
  private static final String DIRECTORY = "pages/";

  private RulePages() {}

  public static Optional<String> readPage(Rule rule) {
    return RuleTable.find(rule.id()).map(row -> RuleTable.readPageBody(row.rule()));
  }

  /** Returns a page by its file name, such as {@code replace-a-disk.md}. */
  public static Optional<String> readPage(String file) {
    for (RuleTable.Row row : RuleTable.rows()) {
      if (row.rule().pageFileName().equals(file)) {
        return readPage(row.rule());
      }
    }
    try (InputStream page = RulePages.class.getResourceAsStream(DIRECTORY + file)) {
      return page == null
          ? Optional.empty()
          : Optional.of(new String(page.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
