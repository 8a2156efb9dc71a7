package io.github.kafkak3s.manifests.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Simulates extracting one field per line, as in {@code cut -d- -f2}, {@code awk -F- '{print $NF}'}
 * and {@code awk '{print $2}'}. Start scripts use this to get a pod ordinal or an ID from
 * {@code meta.properties}. Multiple fields and other awk programs are not supported.
 */
final class CutAndAwkSimulator {
  private static final Pattern AWK_PRINT_FIELD_PROGRAM =
      Pattern.compile("\\s*\\{\\s*print\\s+\\$([1-9]|NF)\\s*;?\\s*}\\s*");

  private CutAndAwkSimulator() {}

  static Filters.Result simulateCut(List<String> arguments, Filters filters) {
    String separator = "\t";
    String field = "";
    List<String> files = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      boolean isField = argument.startsWith("-f");
      if (!isField && !argument.startsWith("-d")) {
        files.add(argument);
        continue;
      }
      boolean isApart = argument.length() == 2 && i + 1 < arguments.size();
      String value = isApart ? arguments.get(++i) : argument.substring(2);
      separator = isField ? separator : value;
      field = isField ? value : field;
    }
    if (!isSingleKnownCharacter(separator)
        || !field.matches("[1-9]")
        || files.stream().anyMatch(file -> file.startsWith("-"))) {
      return filters.unsupportedResult("cut " + ShellText.ofRaw(String.join(" ", arguments)));
    }
    String between = separator;
    String chosen = field;
    Pattern split = Pattern.compile(Pattern.quote(separator));
    // cut prints a line that has no separator unchanged, so select the first field of such a line.
    return Filters.Result.of(filters
        .readFilesOrStdin(files)
        .mapLines(line -> extractField(line, split, line.contains(between) ? chosen : "1")));
  }

  static Filters.Result simulateAwk(List<String> arguments, Filters filters) {
    String separator = " ";
    int at = 0;
    if (!arguments.isEmpty() && arguments.get(0).startsWith("-F")) {
      boolean isApart = arguments.get(0).length() == 2 && arguments.size() > 1;
      separator = isApart ? arguments.get(1) : arguments.get(0).substring(2);
      at = isApart ? 2 : 1;
    }
    Matcher program =
        AWK_PRINT_FIELD_PROGRAM.matcher(at < arguments.size() ? arguments.get(at) : "");
    List<String> files = arguments.subList(Math.min(at + 1, arguments.size()), arguments.size());
    // Support only single-character separators. awk treats a longer separator as a regular
    // expression, and some versions treat "t" as a tab.
    boolean isPlain = isSingleKnownCharacter(separator) && !"t\\".contains(separator);
    if (!isPlain || !program.matches() || files.stream().anyMatch(file -> file.contains("="))) {
      return filters.unsupportedResult("awk");
    }
    String field = program.group(1);
    boolean byBlanks = separator.equals(" ");
    Pattern split = Pattern.compile(byBlanks ? "[ \t]+" : Pattern.quote(separator));
    return Filters.Result.of(filters
        .readFilesOrStdin(files)
        .mapLines(line -> extractField(byBlanks ? line.strip() : line, split, field)));
  }

  private static boolean isSingleKnownCharacter(String separator) {
    return separator.length() == 1 && ShellText.isKnown(separator);
  }

  private static String extractField(String line, Pattern split, String field) {
    String[] fields = split.split(line, -1);
    boolean isLast = field.equals("NF");
    int index = isLast ? fields.length - 1 : Integer.parseInt(field) - 1;
    // An unknown part may contain separators, so the result is unknown if the requested field or
    // any field before it has an unknown part. For $NF, only the last field matters.
    for (int i = isLast ? index : 0; i <= index && i < fields.length; i++) {
      if (!ShellText.isKnown(fields[i])) {
        return ShellText.RAW_UNKNOWN;
      }
    }
    return index < fields.length ? fields[index] : "";
  }
}
