package io.github.kafkak3s.brokers.report;

import io.github.kafkak3s.lint.report.UntrustedText;
import io.github.kafkak3s.lint.report.XmlWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A minimal HTML template engine. {@code {{name}}} inserts an escaped, length-limited value.
 * {@code {{#name}}…{{/name}}} repeats for each map in a list, and the map's values override outer
 * values.
 */
final class HtmlTemplate {
  private static final int MAX_VALUE_LENGTH = 2_000;
  private static final Pattern TAG = Pattern.compile("\\{\\{(#?)([a-zA-Z]+)}}");

  private HtmlTemplate() {}

  static String fill(String template, Map<String, ?> values) {
    StringBuilder page = new StringBuilder();
    Matcher tag = TAG.matcher(template);
    int done = 0;
    while (tag.find(done)) {
      page.append(template, done, tag.start());
      done = tag.end();
      String name = tag.group(2);
      Object value = values.get(name);
      if (value instanceof List<?> list) {
        String close = "{{/" + name + "}}";
        int end = template.indexOf(close, done);
        for (Object each : list) {
          Map<String, Object> inner = new HashMap<>(values);
          ((Map<?, ?>) each).forEach((key, text) -> inner.put((String) key, text));
          page.append(fill(template.substring(done, end), inner));
        }
        done = end + close.length();
      } else {
        page.append(new XmlWriter()
            .text(UntrustedText.escapeAndTruncate(value.toString(), MAX_VALUE_LENGTH)));
      }
    }
    return page.append(template, done, template.length()).toString();
  }
}
