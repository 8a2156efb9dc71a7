package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.spec.IncludeSpec;
import io.github.kafkak3s.core.diagnostics.Checksum;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Groups the generated lines about topics and users by name prefix, so that Git can merge the
 * branches of different teams.
 *
 * <p>Git merges two edits only if an unchanged line separates them. Each prefix therefore has a
 * section between two comments, even if the section is empty. No line outside a section may depend
 * on the section's content.
 */
public final class NameSections {
  private static final String BEGIN = "# begin ";
  private static final String END = "# end ";

  /** These limits keep the provisioner's checksums far below the size limit of annotations. */
  private static final int MAX_SECTIONS = 200;

  private static final int MAX_PREFIX_LENGTH = 40;
  private static final int CHECKSUM_LENGTH = 16;
  private static final Pattern FIRST_WORD = Pattern.compile("[A-Za-z0-9]+");

  private final Map<String, String> sectionsByName = new HashMap<>();

  NameSections(Cluster cluster) {

    List<String> teamPrefixes = cluster.file().teamFiles().stream()
        .flatMap(team -> team.include().optionalValue(IncludeSpec.PREFIXES).stream())
        .flatMap(List::stream)
        .map(prefix -> prefix.value().replaceFirst("[._*-]+$", ""))
        .distinct()
        .toList();
    cluster
        .defaults()
        .namesInSections(cluster)
        .forEach(name -> sectionsByName.put(name, prefixOf(name, teamPrefixes)));
    if (new HashSet<>(sectionsByName.values()).size() > MAX_SECTIONS) {
      sectionsByName.replaceAll(
          (name, prefix) -> "group-" + Math.floorMod(prefix.hashCode(), MAX_SECTIONS));
    }
  }

  /** Returns the first word of a name, or its team's prefix if that is longer. */
  private static String prefixOf(String name, List<String> teamPrefixes) {
    Matcher word = FIRST_WORD.matcher(name);
    String prefix = word.find() ? word.group() : "other";
    for (String teamPrefix : teamPrefixes) {
      if (teamPrefix.length() > prefix.length() && name.startsWith(teamPrefix)) {
        prefix = teamPrefix;
      }
    }
    return prefix.substring(0, Math.min(prefix.length(), MAX_PREFIX_LENGTH));
  }

  /**
   * Moves the entries of a text into sections at its end. Other lines keep their order.
   *
   * @param entry matches whole lines, and has the name of a topic or user as its first group
   * @param indent the indentation of the comments
   */
  String arrange(String text, Pattern entry, String indent) {
    Map<String, StringBuilder> sections = new TreeMap<>();
    sectionsByName.values().forEach(section -> sections.put(section, new StringBuilder()));
    StringBuilder result = new StringBuilder();
    Matcher match = entry.matcher(text);
    while (match.find()) {
      String section = sectionsByName.get(match.group(1));
      if (section != null) {
        sections.get(section).append(match.group());
        match.appendReplacement(result, "");
      }
    }
    match.appendTail(result);
    sections.forEach((section, lines) -> result.append(enclose(section, lines.toString(), indent)));
    return result.toString();
  }

  /** Returns whether a line begins or ends a section. */
  public static boolean isMarker(String line) {
    return line.startsWith(BEGIN) || line.startsWith(END);
  }

  /**
   * Returns the checksum of the lines outside the sections, followed by each section's checksum.
   */
  static String checksumsOf(List<String> texts) {
    Checksum shared = new Checksum();
    Map<String, StringBuilder> sections = new TreeMap<>();
    for (String text : texts) {
      StringBuilder outside = new StringBuilder();
      StringBuilder current = outside;
      for (String line : text.lines().toList()) {
        String content = line.strip();
        if (content.startsWith(BEGIN)) {
          current = sections.computeIfAbsent(
              content.substring(BEGIN.length()), section -> new StringBuilder());
        } else if (content.startsWith(END)) {
          current = outside;
        } else {
          current.append(line).append('\n');
        }
      }
      shared.add(outside.toString());
    }
    StringBuilder result =
        new StringBuilder(shared.toHexAndReset()).append(sections.isEmpty() ? "" : "\n");
    sections.forEach((section, lines) -> result.append(enclose(
        section,
        new Checksum().add(lines.toString()).toHexAndReset().substring(0, CHECKSUM_LENGTH) + "\n",
        "")));
    return result.toString();
  }

  private static String enclose(String section, String lines, String indent) {
    return indent + BEGIN + section + "\n" + lines + indent + END + section + "\n";
  }
}
