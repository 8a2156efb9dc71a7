package io.github.kafkak3s.manifests.shell;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;

/** Simulates {@code grep}. */
record Grep(RunState run, Filters filters) {

  Filters.Result run(String name, List<String> arguments) {
    String flags = name.equals("egrep") ? "E" : "";
    int first = 0;
    while (first < arguments.size() && arguments.get(first).matches("-[qxovEs]+")) {
      flags += arguments.get(first++);
    }
    int files = arguments.size() - first - 1;
    String pattern = files < 0 ? "" : arguments.get(first);
    PosixRegex regex = PosixRegex.parse(pattern, flags.contains("E"));
    boolean isPart = flags.contains("o") || flags.contains("x");
    if (files < 0
        || files > 1
        || pattern.startsWith("-")
        || regex == null
        || isPart && !regex.findsLongestMatch()) {
      return filters.unsupportedResult("grep " + ShellText.ofRaw(String.join(" ", arguments)));
    }
    return selectMatchingLines(
        filters.readFilesOrStdin(arguments.subList(first + 1, arguments.size())), regex, flags);
  }

  private Filters.Result selectMatchingLines(StreamContent input, PosixRegex regex, String flags) {
    StreamContent.LineBuilder out = new StreamContent.LineBuilder();
    List<String> lines = input.lines();
    boolean isFound = false;
    boolean uncertain = false;
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (!ShellText.isKnown(line)) {
        uncertain = true;
        out.add(
            ShellText.RAW_UNKNOWN,
            input.originOfLine(i),
            flags.contains("o") ? Set.of() : input.candidatesOf(i, line));
        continue;
      }
      Matcher matcher = regex.matcher(line, run.budget);
      boolean matches = flags.contains("x") ? matcher.matches() : matcher.find();
      if (matches != flags.contains("v")) {
        isFound = true;
        if (flags.contains("o")) {
          addMatchedParts(matcher, input.originOfLine(i), out);
        } else {
          out.add(line, input.originOfLine(i));
        }
      }
    }
    return new Filters.Result(
        flags.contains("q") ? StreamContent.EMPTY : out.build(),
        isFound ? 0 : uncertain ? ShellState.UNKNOWN_STATUS : 1);
  }

  private static void addMatchedParts(
      Matcher matcher, ScriptLine position, StreamContent.LineBuilder out) {
    matcher.reset();
    while (matcher.find()) {
      if (matcher.end() > matcher.start()) {
        out.add(matcher.group(), position);
      }
    }
  }
}
