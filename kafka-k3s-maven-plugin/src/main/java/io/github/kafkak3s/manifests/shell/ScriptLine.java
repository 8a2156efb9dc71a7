package io.github.kafkak3s.manifests.shell;

import io.github.kafkak3s.core.diagnostics.Place;

/** A line in a text. Its source location is computed on demand. */
record ScriptLine(LocatedText source, int line) {
  Place place() {
    return source.placeOfLine(line);
  }
}
