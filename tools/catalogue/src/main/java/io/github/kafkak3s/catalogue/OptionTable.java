package io.github.kafkak3s.catalogue;

import java.lang.module.ModuleDescriptor.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The table of config properties for all releases in the catalogue. The first line lists the
 * releases. Each further line has a property definition and the releases that it applies to: empty
 * for all releases, or ranges such as {@code 3.9.0..4.1.2,4.4.0..}. An open range includes the
 * newest release.
 */
final class OptionTable {
  private final SortedSet<Version> releases = new TreeSet<>();
  private final SortedMap<String, Set<Version>> definitions = new TreeMap<>();

  OptionTable(List<String> lines) {
    for (String release : lines.get(0).substring("# ".length()).split(" ")) {
      releases.add(Version.parse(release));
    }
    for (String line : lines.subList(1, lines.size())) {
      int tab = line.lastIndexOf('\t');
      definitions.put(line.substring(0, tab), releasesOf(line.substring(tab + 1)));
    }
  }

  private Set<Version> releasesOf(String ranges) {
    if (ranges.isEmpty()) {
      return new TreeSet<>(releases);
    }
    Set<Version> covered = new TreeSet<>();
    for (String range : ranges.split(",")) {
      String[] ends = range.split("\\.\\.", -1);
      String last = ends[ends.length - 1];
      for (Version release : releases.tailSet(Version.parse(ends[0]))) {
        if (last.isEmpty() || release.compareTo(Version.parse(last)) <= 0) {
          covered.add(release);
        }
      }
    }
    return covered;
  }

  /** Replaces the definitions of one release. */
  void replaceDefinitions(String version, List<String> newDefinitions) {
    Version release = Version.parse(version);
    releases.add(release);
    definitions.values().forEach(owners -> owners.remove(release));
    for (String definition : newDefinitions) {
      definitions.computeIfAbsent(definition, key -> new TreeSet<>()).add(release);
    }
    definitions.values().removeIf(Set::isEmpty);
  }

  Set<String> propertyNames() {
    return definitions.keySet().stream()
        .map(line -> line.split("\t")[1])
        .collect(Collectors.toSet());
  }

  String text() {
    StringBuilder text = new StringBuilder("#");
    releases.forEach(release -> text.append(' ').append(release));
    definitions.forEach((definition, owners) ->
        text.append('\n').append(definition).append('\t').append(formatReleaseRanges(owners)));
    return text.append('\n').toString();
  }

  private String formatReleaseRanges(Set<Version> owners) {
    List<String> ranges = new ArrayList<>();
    Version first = null;
    Version last = null;
    for (Version release : releases) {
      if (owners.contains(release)) {
        first = first == null ? release : first;
        last = release;
      } else if (first != null) {
        ranges.add(first.equals(last) ? first.toString() : first + ".." + last);
        first = null;
      }
    }
    if (first != null && owners.size() < releases.size()) {
      ranges.add(first + "..");
    }
    return String.join(",", ranges);
  }
}
