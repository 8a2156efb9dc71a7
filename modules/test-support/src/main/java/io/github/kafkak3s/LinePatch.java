package io.github.kafkak3s;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A compact diff between the files of two bundles. Each changed file has a heading {@code ==
 * <file>}, followed by its {@link LineEdits}. If another file of the same kind is more similar, the
 * heading is {@code == <file> like <other>} and the edits apply to that file. Removed files are
 * listed last.
 */
public final class LinePatch {
  private static final String FILE_HEADING = "== ";
  private static final String REMOVED_FILE_HEADING = "== no ";
  private static final String BASE_FILE_SEPARATOR = " like ";

  private LinePatch() {}

  /** Computes the patch from the old files to the new files. */
  public static String diff(Map<String, String> oldFiles, SortedMap<String, String> newFiles) {
    return diff(oldFiles, Map.of(), newFiles);
  }

  /**
   * Computes a patch in which a new file may also be expressed as edits to one of the given
   * additional files.
   */
  public static String diff(
      Map<String, String> oldFiles,
      Map<String, String> additionalFiles,
      SortedMap<String, String> newFiles) {
    StringBuilder patch = new StringBuilder();
    SortedMap<String, String> known = new TreeMap<>(additionalFiles);
    known.putAll(oldFiles);
    newFiles.forEach((name, text) -> {
      if (!text.equals(oldFiles.get(name))) {
        patch
            .append(FILE_HEADING)
            .append(name)
            .append(diffAgainstMostSimilarFile(name, text, known));
      }
      known.put(name, text);
    });
    oldFiles.keySet().stream()
        .filter(name -> !newFiles.containsKey(name))
        .forEach(name -> patch.append(REMOVED_FILE_HEADING).append(name).append('\n'));
    return patch.toString();
  }

  private static String diffAgainstMostSimilarFile(
      String name, String text, SortedMap<String, String> candidateFiles) {
    List<String> fewest = LineEdits.diff("", text);
    String like = BASE_FILE_SEPARATOR + "nothing";
    for (Map.Entry<String, String> other : candidateFiles.entrySet()) {
      if (fileKindOf(other.getKey()).equals(fileKindOf(name))) {
        List<String> edits = LineEdits.diff(other.getValue(), text);
        if (edits.size() < fewest.size()) {
          fewest = edits;
          like = other.getKey().equals(name) ? "" : BASE_FILE_SEPARATOR + other.getKey();
        }
      }
    }
    return like + "\n" + fewest.stream().map(line -> line + "\n").collect(Collectors.joining());
  }

  /**
   * Returns the part of a file name that indicates its kind, such as {@code configmap.yaml} for
   * {@code kafka/kafka-configmap.yaml}.
   */
  private static String fileKindOf(String name) {
    return name.replaceFirst(".*[-/]\\d*", "");
  }

  public static SortedMap<String, String> apply(Map<String, String> oldFiles, String patch) {
    SortedMap<String, String> now = new TreeMap<>(oldFiles);
    List<String> lines = patch.lines().toList();
    int at = 0;
    while (at < lines.size()) {
      String heading = lines.get(at++);
      List<String> edits = new ArrayList<>();
      while (at < lines.size() && !lines.get(at).startsWith(FILE_HEADING)) {
        edits.add(lines.get(at++));
      }
      if (heading.startsWith(REMOVED_FILE_HEADING)) {
        now.remove(heading.substring(REMOVED_FILE_HEADING.length()));
      } else {
        String[] names = heading.substring(FILE_HEADING.length()).split(BASE_FILE_SEPARATOR);
        String like = now.getOrDefault(names[names.length - 1], "");
        now.put(names[0], LineEdits.apply(like, edits));
      }
    }
    return now;
  }
}
