package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.manifests.shell.Syntax.Redirect;
import java.util.List;

/** Applies and undoes I/O redirections. Standard error is not tracked. */
record Redirections(RunState run, WordExpander expansion) {

  /** The standard input and output before a redirection. */
  record SavedStreams(String out, StreamContent in, boolean readsElsewhere) {}

  SavedStreams apply(List<Redirect> redirects) {
    boolean reads = redirects.stream().anyMatch(each -> each.operator().startsWith("<"));
    SavedStreams saved = new SavedStreams(run.state.out, run.state.in, reads);
    redirects.forEach(this::apply);
    return saved;
  }

  /** Undoes the redirections on the current branch. Input that was consumed stays consumed. */
  void restore(SavedStreams saved) {
    if (run.state != null) {
      run.state.out = saved.out;
      if (saved.readsElsewhere) {
        run.state.in = saved.in;
      }
    }
  }

  private void apply(Redirect redirect) {
    run.line = redirect.line();
    ShellState state = run.state;
    if (redirect.hereDocument() != null) {
      state.in = expansion.expandHereDocument(redirect.hereDocument().lines);
      return;
    }
    String target = expansion.expandToText(redirect.target());
    String operator = redirect.operator();
    boolean isOutput = redirect.descriptor() == -1 || redirect.descriptor() == 1;
    switch (operator) {
      case "<<<" -> state.in = StreamContent.of(target + "\n", run.currentScriptLine());
      case "<" ->
        state.in = target.equals("/dev/null")
            ? StreamContent.EMPTY
            : run.fileOrUnknown(run.resolvePath(target));
      case "<&", "<>" -> state.in = StreamContent.UNKNOWN_INPUT;
      default -> {
        boolean isDescriptor = operator.equals(">&") && target.matches("[0-9-]");
        if (isDescriptor && isOutput && !target.equals("1")) {
          state.out = null;
        } else if (!isDescriptor) {
          String opened = openForWriting(target, operator.endsWith(">>"));
          if (isOutput) {
            state.out = opened;
          } else if (opened != null) {
            state.files.put(opened, StreamContent.unknown(run.currentScriptLine()));
          }
        }
      }
    }
  }

  /** Opens a file for writing. Returns null if the output is not tracked. */
  private String openForWriting(String target, boolean appends) {
    if (target.equals("/dev/stdout")) {
      return run.state.out;
    }
    if (target.startsWith("/dev/") && !target.startsWith("/dev/shm/")
        || target.startsWith("/proc/")) {
      return null;
    }
    String path = run.resolvePath(target);
    if (!RunState.hasKnownFileName(path)) {
      run.recordUnresolved("the name of the file that this command writes");
      return null;
    }
    if (!appends) {
      run.state.files.put(path, StreamContent.EMPTY);
    } else if (!run.state.files.containsKey(path)) {
      run.state.files.put(path, run.fileOrUnknown(path));
    }
    return path;
  }
}
