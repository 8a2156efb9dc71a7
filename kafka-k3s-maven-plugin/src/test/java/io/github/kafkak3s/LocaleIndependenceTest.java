package io.github.kafkak3s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks the main sources for constructs whose output would differ between machines. */
class LocaleIndependenceTest {
  /** Matches the {@code java.util.Formatter} conversions that use locale-specific digits. */
  private static final Pattern LOCALE_DEPENDENT_CONVERSION =
      Pattern.compile("%(?:[0-9]+\\$)?[-#+ 0,(]*[0-9]*(?:\\.[0-9]+)?[deEfgG](?!nc\\{|\\{)");

  /** A Log4j pattern, where {@code %d} and {@code %d{…}} mean the date and are allowed. */
  private static final String LOG4J_PATTERN = "\"[%d] %p %m (%c)%n\"";

  @Test
  void sourcesUseNoLocaleDependentNumberFormats() throws IOException {
    List<String> found = new ArrayList<>();
    for (Path source : listMainSources()) {
      Matcher conversion =
          LOCALE_DEPENDENT_CONVERSION.matcher(Files.readString(source).replace(LOG4J_PATTERN, ""));
      while (conversion.find()) {
        found.add(source.getFileName() + ": " + conversion.group() + "; write %s");
      }
    }
    assertEquals(List.of(), found);
  }

  private static List<Path> listMainSources() throws IOException {
    List<Path> sources = CaseFiles.mainSources().stream()
        .filter(file -> file.toString().endsWith(".java"))
        .toList();
    assertFalse(sources.isEmpty());
    return sources;
  }
}
