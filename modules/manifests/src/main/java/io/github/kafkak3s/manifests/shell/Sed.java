package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.manifests.shell.StreamContent.Line;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Simulates the {@code sed} commands that are used to fill in templates: {@code s} and
 * {@code /…/d}.
 */
record Sed(RunState run, Filters filters) {
  /** Matches the command or flag {@code w}, which writes to the file that follows it. */
  private static final Pattern WRITE_COMMAND = Pattern.compile("w +(/\\S+)");

  /**
   * A single sed command.
   *
   * @param replacement the replacement, or null if the command deletes the line
   * @param global whether every match in a line is replaced
   * @param isPatternKnown whether the pattern is fully known; if not, a line that appears to match
   *     may actually stay unchanged
   */
  record Edit(PosixRegex regex, String replacement, boolean global, boolean isPatternKnown) {}

  Filters.Result run(List<String> arguments) {
    List<String> files = new ArrayList<>();
    StringBuilder script = new StringBuilder();
    boolean extended = false;
    boolean inPlace = false;
    boolean isFollowed = true;
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      if (argument.equals("-e") && i + 1 < arguments.size()) {
        script.append(arguments.get(++i)).append('\n');
      } else if (argument.startsWith("-") && argument.length() > 1) {
        inPlace |= argument.matches("-[A-Za-z]*i.*|--in-place.*");
        extended |= argument.matches("-[Er]+(i.*)?");
        isFollowed &= argument.matches("-[Er]+|-[Er]*i.*|--in-place.*");
      } else if (script.isEmpty()) {
        script.append(argument);
      } else {
        files.add(argument);
      }
    }
    List<Edit> all = new SedScriptParser(script.toString(), extended).parseEdits();
    if (!isFollowed || all == null) {
      files.forEach(file -> run.recordRead(run.resolvePath(file)));
      List<String> edited = new ArrayList<>(inPlace ? files : List.of());
      WRITE_COMMAND.matcher(script).results().forEach(write -> edited.add(write.group(1)));
      return handleUnsupportedScript(edited, script.toString().strip().replace("\n", "; "));
    }
    boolean known = true;
    for (String file : files) {
      known &= run.fileContent(run.resolvePath(file)) != null;
    }
    int status = known ? 0 : ShellState.UNKNOWN_STATUS;
    if (!inPlace) {
      return new Filters.Result(applyEdits(filters.readFilesOrStdin(files), all), status);
    }
    for (String file : files) {
      String path = run.resolvePath(file);
      if (RunState.hasKnownFileName(path)) {
        run.state.files.put(path, applyEdits(run.fileOrUnknown(path), all));
      } else {
        run.recordUnresolved("the name of the file that this command changes");
      }
    }
    return new Filters.Result(StreamContent.EMPTY, status);
  }

  private Filters.Result handleUnsupportedScript(List<String> editedFiles, String description) {
    for (String file : editedFiles) {
      String path = run.resolvePath(file);
      if (run.fileContent(path) != null) {
        run.state.files.put(path, StreamContent.unknown(run.currentScriptLine()));
      } else {
        run.mayChangeOtherFiles = true;
      }
    }
    return filters.unsupportedResult("sed " + ShellText.ofRaw(description));
  }

  private StreamContent applyEdits(StreamContent input, List<Edit> edits) {
    List<String> lines = input.lines();
    StreamContent.LineBuilder out = new StreamContent.LineBuilder();
    for (int i = 0; i < lines.size(); i++) {
      Optional<Line> edited = applyEdits(new Line(lines.get(i), input.originOfLine(i)), edits);
      if (edited.isPresent()) {
        Set<Line> candidates = ShellText.isKnown(lines.get(i))
            ? Set.of()
            : editCandidates(input.candidatesOf(i, lines.get(i)), edits);
        out.add(edited.get().raw(), edited.get().origin(), candidates);
      }
    }
    return out.build().withSameFinalNewlineAs(input);
  }

  /** Returns empty if the line is certainly deleted. */
  private Optional<Line> applyEdits(Line original, List<Edit> edits) {
    Line line = original;
    for (Edit edit : edits) {
      run.budget.chargeForCharacters(line.raw().length() + 8L);
      String changed = line.raw().equals(ShellText.RAW_UNKNOWN) ? null : editLine(edit, line.raw());
      if (changed != null && edit.replacement() == null) {
        return ShellText.isKnown(line.raw())
            ? Optional.empty()
            : Optional.of(new Line(ShellText.RAW_UNKNOWN, line.origin()));
      }
      if (changed != null) {
        line = new Line(changed, run.currentScriptLine());
      }
    }
    return Optional.of(line);
  }

  /** A candidate may be absent anyway, so only the substitutions matter. */
  private Set<Line> editCandidates(Set<Line> candidates, List<Edit> edits) {
    List<Edit> substitutions =
        edits.stream().filter(edit -> edit.replacement() != null).toList();
    Set<Line> edited = new LinkedHashSet<>();
    candidates.forEach(line -> applyEdits(line, substitutions).ifPresent(edited::add));
    return edited;
  }

  /** Returns the edited line, or null if the pattern does not match. */
  private String editLine(Edit edit, String line) {
    return ShellText.isKnown(line)
        ? substituteMatches(edit, line)
        : PartlyKnownTextEditor.editPartlyKnownText(
            line, "", sample -> substituteMatches(edit, sample));
  }

  private String substituteMatches(Edit edit, String line) {
    Matcher matcher = edit.regex().matcher(line, run.budget);
    if (!matcher.find()) {
      return null;
    }
    if (edit.replacement() == null) {
      return "";
    }
    StringBuilder out = new StringBuilder();
    int from = 0;
    do {
      out.append(line, from, matcher.start());
      int start = out.length();
      appendReplacement(edit.replacement(), matcher, out);
      if (!edit.isPatternKnown()) {
        out.replace(
            start,
            out.length(),
            ShellText.mergeAlternatives(matcher.group(), out.substring(start)));
      }
      from = matcher.end();
      run.budget.chargeForCharacters(out.length());
    } while (edit.global() && matcher.find());
    return run.budget.chargeForText(
        ShellText.collapseUnknownParts(out.append(line, from, line.length()).toString()));
  }

  private static void appendReplacement(String text, Matcher matcher, StringBuilder out) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '&') {
        out.append(matcher.group());
      } else if (c == '\\' && i + 1 < text.length()) {
        c = text.charAt(++i);
        int group = c - '0';
        boolean isGroup = group >= 0 && group <= 9;
        String value = isGroup && group <= matcher.groupCount() ? matcher.group(group) : null;
        out.append(isGroup ? value == null ? "" : value : String.valueOf(c));
      } else {
        out.append(c);
      }
    }
  }
}
