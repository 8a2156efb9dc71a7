package io.github.kafkak3s.manifests.shell;

import java.util.List;

/**
 * The flags that a shell is started with.
 *
 * @param letters the single-letter flags, with {@code P} for {@code -o pipefail}
 * @param wordCount the number of command-line words that the flags occupy
 * @param isBash whether the shell is started as Bash, which first runs the file in {@code BASH_ENV}
 */
public record ShellFlags(String letters, int wordCount, boolean isBash) {
  public static final ShellFlags NONE = new ShellFlags("", 0, false);
  public static final ShellFlags BASH = new ShellFlags("", 0, true);

  /**
   * Parses the flags of a shell invocation.
   *
   * @param shell the shell's name
   * @param words the words after the shell's name, such as {@code -euo}, {@code pipefail} and
   *     {@code -c}
   */
  public static ShellFlags parse(String shell, List<String> words) {
    StringBuilder letters = new StringBuilder();
    int at = 0;
    while (at < words.size() && isFlag(words.get(at))) {
      String flag = words.get(at++);
      if (flag.equals("--")) {
        break;
      }
      boolean isLong = flag.startsWith("--");
      if (!isLong && flag.startsWith("-")) {
        letters.append(flag, 1, flag.length());
      }
      if (!isLong && flag.endsWith("o") && at < words.size()) {
        letters.append(letterForOption(words.get(at++)));
      }
    }
    return new ShellFlags(letters.toString(), at, shell.equals("bash"));
  }

  /** Parses the flags in a shebang line, such as {@code #!/bin/sh -e}. */
  public static ShellFlags parseShebang(String script) {
    int end = script.indexOf('\n');
    String first = end < 0 ? script : script.substring(0, end);
    if (!first.startsWith("#!")) {
      return NONE;
    }
    int flags = first.indexOf(" -");
    String letters = flags < 0 ? "" : first.substring(flags + 2).strip();
    return new ShellFlags(letters, 0, first.contains("bash"));
  }

  private static boolean isFlag(String word) {
    return word.length() > 1 && (word.startsWith("-") || word.startsWith("+"));
  }

  /**
   * Returns the flag letter for a {@code set -o} option, or an empty string if the option is
   * irrelevant here.
   */
  static String letterForOption(String option) {
    return switch (option) {
      case "errexit" -> "e";
      case "nounset" -> "u";
      case "pipefail" -> "P";
      case "allexport" -> "a";
      default -> "";
    };
  }

  /** Returns whether {@code -c} is set, so that the next word is the script text. */
  public boolean hasInlineScriptFlag() {
    return hasFlag('c');
  }

  void applyTo(ShellState state) {
    for (char letter : "euaP".toCharArray()) {
      state.setFlag(letter, hasFlag(letter));
    }
  }

  private boolean hasFlag(char letter) {
    return letters.indexOf(letter) >= 0;
  }
}
