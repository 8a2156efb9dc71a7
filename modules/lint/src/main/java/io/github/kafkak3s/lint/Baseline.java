package io.github.kafkak3s.lint;

import static io.github.kafkak3s.core.diagnostics.InputRules.UNUSED_SUPPRESSION;

import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.RuleTable;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A baseline of known findings to fix later. The baseline file has one line per finding, starting
 * with the finding's fingerprint. Several lint executions, such as the modules of a build, may
 * share a file, and each execution replaces only its own lines. An instance also tracks which
 * entries still match a finding.
 */
public final class Baseline {
  private static final String HEADER =
      "# Findings to be worked off: fingerprint, lint, rule, object, place in the object."
          + " A line that matches nothing any more is reported.\n";

  /**
   * Matches a line of the baseline file. The ID of the lint execution is optional, because older
   * versions of the plugin did not write it.
   */
  private static final Pattern LINE =
      Pattern.compile("([0-9a-f]{32})(?: (.*?/)(?= KK[0-9]{4} ))?(.*)");

  private final String file;
  private final Set<String> known = new HashSet<>();
  private final Map<String, Integer> own = new HashMap<>();
  private final Set<String> met = new HashSet<>();

  private Baseline(String file) {
    this.file = file;
  }

  public static Baseline empty() {
    return new Baseline("");
  }

  /**
   * Parses a baseline, skipping lines that are not entries.
   *
   * @param file the file name to show in messages
   * @param executionId the ID of the current lint execution, which is a path that ends with
   *     {@code /}
   */
  public static Baseline parse(String file, String text, String executionId) {
    Baseline baseline = new Baseline(file);
    int number = 1;
    for (String line : text.split("\n", -1)) {
      Matcher entry = LINE.matcher(line);
      if (entry.matches()) {
        baseline.known.add(entry.group(1));
        boolean isOwn = entry.group(2) == null || entry.group(2).equals(executionId);
        if (isOwn && !isRetired(entry.group(3))) {
          baseline.own.put(entry.group(1), number);
        }
      }
      number++;
    }
    return baseline;
  }

  /**
   * Returns whether a baseline entry belongs to a retired rule.
   *
   * @param text the part of the entry that follows the fingerprint, starting with the rule ID
   */
  private static boolean isRetired(String text) {
    return RuleTable.find(text.strip().split(" ")[0])
        .filter(RuleTable.Row::isRetired)
        .isPresent();
  }

  /**
   * Returns the new baseline text, with one execution's entries replaced by the given findings.
   * Entries of other executions are kept.
   */
  static String renderUpdatedText(
      String previousText, String executionId, Collection<Finding> findings) {
    TreeSet<String> entries = new TreeSet<>();
    for (String line : previousText.split("\n", -1)) {
      Matcher entry = LINE.matcher(line);
      if (entry.matches() && entry.group(2) != null && !entry.group(2).equals(executionId)) {
        entries.add(entry.group(2) + entry.group(3) + "\t" + entry.group(1));
      }
    }
    for (Finding finding : findings) {
      Finding.Identity identity = finding.identity();
      String location = identity.pointer().isEmpty() ? "" : " " + identity.pointer();
      entries.add(executionId + " " + finding.rule().id() + " " + identity.object() + location
          + "\t" + identity.fingerprint());
    }
    StringBuilder text = new StringBuilder(HEADER);
    for (String entry : entries) {
      int tab = entry.lastIndexOf('\t');
      text.append(entry, tab + 1, entry.length())
          .append(' ')
          .append(entry, 0, tab)
          .append('\n');
    }
    return text.toString();
  }

  boolean isEmpty() {
    return known.isEmpty();
  }

  /**
   * Returns whether the baseline contains a finding's key, and marks the entry as used. Entries
   * recorded under the ID of a replaced rule also match.
   */
  boolean matchAndMarkUsed(String key) {
    if (isEmpty()) {
      return false;
    }
    String id = key.substring(0, key.indexOf('\n'));
    List<String> ids = new ArrayList<>(RuleTable.replacedRuleIds(id));
    ids.add(id);
    boolean isKnown = false;
    for (String each : ids) {
      String fingerprint = Fingerprint.hash(each + key.substring(id.length()));
      if (known.contains(fingerprint)) {
        met.add(fingerprint);
        isKnown = true;
      }
    }
    return isKnown;
  }

  /** Returns a KK0009 finding for each baseline entry that did not match any finding. */
  List<Finding> staleEntryFindings() {
    Findings findings = new Findings();
    own.forEach((fingerprint, line) -> {
      if (!met.contains(fingerprint)) {
        findings.add(
            UNUSED_SUPPRESSION,
            new SourceLocation(file, line, 1, ""),
            "this baseline entry no longer matches any finding",
            "remove this line from the baseline file, or regenerate the baseline");
      }
    });
    return findings.sorted();
  }
}
