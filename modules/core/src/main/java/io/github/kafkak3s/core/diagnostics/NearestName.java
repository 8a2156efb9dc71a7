package io.github.kafkak3s.core.diagnostics;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Suggests corrections for misspelled names. */
public final class NearestName {
  private static final int MAX_LENGTH = 120;
  private static final int MIN_WORD_LENGTH = 4;
  private static final String SEPARATOR = "[-._/]";
  private static final Pattern DIGITS = Pattern.compile("[0-9]");

  private NearestName() {}

  /**
   * Returns the candidate with the smallest case-insensitive Damerau-Levenshtein distance, if that
   * is at most a third of the longer name's length. Ties go to the first candidate.
   */
  public static Optional<String> findAmong(String name, Collection<String> candidates) {
    if (name.length() > MAX_LENGTH) {
      return Optional.empty();
    }
    String wanted = name.toLowerCase(Locale.ROOT);
    String best = null;
    int bestDistance = Integer.MAX_VALUE;
    for (String candidate : candidates) {
      int bound = Math.max(1, Math.max(name.length(), candidate.length()) / 3);
      if (Math.abs(candidate.length() - name.length()) > bound) {
        continue;
      }
      int distance = editDistance(wanted, candidate.toLowerCase(Locale.ROOT));
      if (distance <= bound && distance < bestDistance) {
        best = candidate;
        bestDistance = distance;
      }
    }
    return Optional.ofNullable(best);
  }

  /** Returns {@code did you mean "x"?} for the nearest candidate, or an empty string. */
  public static String didYouMeanHint(String name, Collection<String> candidates) {
    return findAmong(name, candidates)
        .map(near -> "did you mean \"" + near + "\"?")
        .orElse("");
  }

  /**
   * Returns whether two names differ by at most one typo: a wrong, missing, added or swapped letter
   * in one word. Words with digits or fewer than four letters must match exactly.
   */
  public static boolean isTypo(String name, String other) {
    String[] words = name.toLowerCase(Locale.ROOT).split(SEPARATOR, -1);
    String[] others = other.toLowerCase(Locale.ROOT).split(SEPARATOR, -1);
    if (words.length != others.length
        || name.length() > MAX_LENGTH
        || other.length() > MAX_LENGTH) {
      return String.join("", words).equals(String.join("", others));
    }
    int typos = 0;
    for (int i = 0; i < words.length; i++) {
      if (!words[i].equals(others[i])) {
        boolean isNear = Math.min(words[i].length(), others[i].length()) >= MIN_WORD_LENGTH
            && !DIGITS.matcher(words[i] + others[i]).find()
            && differsByOneEdit(words[i], others[i]);
        typos += isNear ? 1 : 2;
      }
    }
    return typos <= 1;
  }

  /** Returns whether two strings differ by one wrong, missing, added or swapped letter. */
  public static boolean differsByOneEdit(String name, String other) {
    return Math.abs(name.length() - other.length()) <= 1 && editDistance(name, other) == 1;
  }

  private static int editDistance(String a, String b) {
    int[] beforePrevious = new int[b.length() + 1];
    int[] previous = new int[b.length() + 1];
    int[] current = new int[b.length() + 1];
    for (int j = 0; j <= b.length(); j++) {
      previous[j] = j;
    }
    for (int i = 1; i <= a.length(); i++) {
      current[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int replace = previous[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        current[j] = Math.min(replace, Math.min(previous[j], current[j - 1]) + 1);
        if (i > 1
            && j > 1
            && a.charAt(i - 1) == b.charAt(j - 2)
            && a.charAt(i - 2) == b.charAt(j - 1)) {
          current[j] = Math.min(current[j], beforePrevious[j - 2] + 1);
        }
      }
      int[] free = beforePrevious;
      beforePrevious = previous;
      previous = current;
      current = free;
    }
    return previous[b.length()];
  }
}
