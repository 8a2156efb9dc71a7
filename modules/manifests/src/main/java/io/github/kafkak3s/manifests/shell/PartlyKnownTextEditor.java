package io.github.kafkak3s.manifests.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Applies a text edit to partly unknown text by substituting sample values for the unknown parts.
 * The parts of the result that are the same for all samples count as known.
 */
final class PartlyKnownTextEditor {
  private static final List<String> SAMPLE_VALUES =
      List.of("", "a", "Z", "0", "17", "-", "x-1.y:2", "a b=c,d/e", "@_", "\"'#;", "k-k-0");

  private PartlyKnownTextEditor() {}

  /**
   * Applies an edit to a partly unknown line. Returns null if the edit changes none of the samples.
   *
   * @param searchText the text that the edit searches for; its substrings are used as additional
   *     sample values
   */
  static String editPartlyKnownText(String line, String searchText, UnaryOperator<String> edit) {
    List<String> texts = new ArrayList<>(SAMPLE_VALUES);
    int length = Math.min(searchText.length(), 20);
    for (int i = 0; i < length; i++) {
      texts.addAll(List.of("x" + searchText.substring(0, i + 1), searchText.substring(i) + "x"));
      for (int end = i + 1; end <= length; end++) {
        texts.add(searchText.substring(i, end));
      }
      texts.add(searchText.substring(i));
    }
    String merged = null;
    boolean changes = false;
    for (String text : texts) {
      String sample = line.replace(ShellText.RAW_UNKNOWN, text);
      String result = edit.apply(sample);
      changes |= result != null;
      result = result == null ? sample : result;
      merged = merged == null ? result : ShellText.mergeAlternatives(merged, result);
    }
    return changes ? merged : null;
  }
}
