package io.github.kafkak3s.manifests.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Simulates the effect of {@code cp}, {@code mv} and similar commands on files. */
record FileCommands(RunState run) {

  /** Copies or moves files, given the command's arguments. */
  void copyOrMove(List<ShellField> words, boolean moves) {
    List<ShellField> sources = new ArrayList<>(words);
    sources.removeIf(word -> word.raw().startsWith("-"));
    if (sources.size() < 2) {
      return;
    }
    ShellField target = sources.remove(sources.size() - 1);
    String to = run.resolvePath(target.raw());
    for (ShellField source : sources) {
      String from = run.resolvePath(source.raw());
      run.recordRead(from);
      List<String> copied = new ArrayList<>();
      if (!source.isGlob() && run.fileContent(from) != null) {
        boolean into =
            sources.size() > 1 || target.raw().endsWith("/") || isTargetLikelyDirectory(from, to);
        copyContent(from, into ? to + "/" + ProgramClassifier.baseName(from) : to);
        copied.add(from);
      } else {
        String directory = source.isGlob() ? from.substring(0, from.lastIndexOf('/') + 1) : from;
        for (String path : findMatchingFiles(source, from, directory)) {
          copyContent(path, run.resolvePath(to + "/" + path.substring(directory.length())));
          copied.add(path);
        }
        boolean isFile = run.fileContent(to) != null || isNamedLikeFile(to);
        if (copied.isEmpty() && isFile && RunState.hasKnownFileName(to)) {
          run.state.files.put(to, StreamContent.unknown(run.currentScriptLine()));
        }
      }
      if (moves) {
        copied.forEach(
            path -> run.state.files.put(path, StreamContent.unknown(run.currentScriptLine())));
      }
    }
  }

  private void copyContent(String from, String to) {
    if (RunState.hasKnownFileName(to)) {
      StreamContent content = run.fileOrUnknown(from);
      run.budget.chargeForCharacters(content.length());
      run.state.files.put(to, content);
    } else {
      run.recordUnresolved("the name of the file that this command writes");
    }
  }

  /**
   * Guesses whether the target is a directory, because it contains a known file or is named like a
   * directory.
   */
  private boolean isTargetLikelyDirectory(String from, String to) {
    return run.fileContent(to) == null
        && (knownFilePaths().stream().anyMatch(path -> path.startsWith(to + "/"))
            || isNamedLikeFile(from) && ProgramClassifier.baseName(to).indexOf('.') < 0);
  }

  /**
   * Returns whether a path's last segment has an extension, like {@code server.properties} but
   * unlike {@code logs}.
   */
  static boolean isNamedLikeFile(String path) {
    return RunState.hasKnownFileName(path) && ProgramClassifier.baseName(path).indexOf('.') > 0;
  }

  private TreeSet<String> knownFilePaths() {
    TreeSet<String> known = new TreeSet<>(run.input.files().keySet());
    run.state.files.keySet().stream().filter(path -> !path.startsWith("|")).forEach(known::add);
    run.budget.chargeForCharacters(16L * known.size());
    return known;
  }

  /** Returns the known files that match a glob or are inside a directory. */
  private List<String> findMatchingFiles(ShellField source, String from, String directory) {
    ShellField pattern = new ShellField();
    pattern.appendText(from, false);
    PosixRegex names = source.isGlob() ? PosixRegex.fromGlob(pattern, "*", "", "") : null;
    List<String> below = new ArrayList<>();
    for (String path : knownFilePaths()) {
      boolean isMeant = source.isGlob()
          ? names != null
              && path.indexOf('/', directory.length()) < 0
              && names.matcher(path, run.budget).matches()
          : path.startsWith(from + "/");
      if (isMeant) {
        below.add(path);
      }
    }
    return below;
  }
}
