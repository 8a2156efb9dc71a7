package io.github.kafkak3s.core.yaml;

import java.util.LinkedHashMap;
import java.util.Map;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * A Markdown page, split into its YAML front matter and its body. This class cannot use
 * {@link YamlReader}: that reader reports errors as findings of lint rules, and the rules
 * themselves are declared in front matter.
 *
 * @param values the front matter, a map of scalars; empty if the page has none
 * @param body the text after the front matter
 */
public record FrontMatter(Map<String, String> values, String body) {
  private static final String CLOSING_DELIMITER = "\n---\n";

  /**
   * Splits a page.
   *
   * @param file the name of the page, for error messages
   * @throws IllegalArgumentException if the front matter is not a YAML map of scalars
   */
  public static FrontMatter of(String file, String page) {
    int end = page.indexOf(CLOSING_DELIMITER);
    if (end < 0) {
      return new FrontMatter(Map.of(), page);
    }
    try {
      return new FrontMatter(
          parse(page.substring(0, end)), page.substring(end + CLOSING_DELIMITER.length()));
    } catch (YAMLException e) {
      throw new IllegalArgumentException(file + " has invalid front matter: " + e.getMessage(), e);
    }
  }

  // SnakeYAML's Composer would load java.sql, for which Maven searches all of the plugin's jars.
  private static Map<String, String> parse(String yaml) {
    ParserImpl parser = new ParserImpl(new StreamReader(yaml), new LoaderOptions());
    while (parser.checkEvent(Event.ID.StreamStart) || parser.checkEvent(Event.ID.DocumentStart)) {
      parser.getEvent();
    }
    if (!parser.getEvent().is(Event.ID.MappingStart)) {
      throw new YAMLException("expected a map");
    }
    Map<String, String> values = new LinkedHashMap<>();
    while (!parser.checkEvent(Event.ID.MappingEnd)) {
      values.put(scalarText(parser.getEvent()), scalarText(parser.getEvent()));
    }
    return values;
  }

  private static String scalarText(Event event) {
    if (event instanceof ScalarEvent scalar) {
      return scalar.getValue();
    }
    throw new YAMLException("expected a scalar");
  }
}
