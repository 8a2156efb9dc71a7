package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.core.diagnostics.SourceLocation;

/** A line in a text. Its source location is computed on demand. */
record ScriptLine(LocatedText source, int line) {
  SourceLocation location() {
    return source.locationOfLine(line);
  }
}
