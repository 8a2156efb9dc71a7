package io.github.kafkak3s.tasks.local;

import io.github.kafkak3s.compiler.spec.SourceFiles;
import io.github.kafkak3s.core.diagnostics.Findings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Detects saved edits of kafka.yaml, its team files and the file for tests, including added and
 * deleted files.
 */
final class SourceWatcher {

  private final SourceFiles sources;
  private final Path testFile;
  private Map<Path, Optional<String>> reported;
  private Map<Path, Optional<String>> lastSeen;

  SourceWatcher(SourceFiles sources, Path testFile) {
    this.sources = sources;
    this.testFile = testFile;
    this.reported = read();
    this.lastSeen = reported;
  }

  /**
   * Returns true once per edit. The files must be the same in two successive calls, because editors
   * and Git write in several steps.
   */
  boolean poll() {
    Map<Path, Optional<String>> previous = lastSeen;
    lastSeen = read();
    if (!lastSeen.equals(previous) || lastSeen.equals(reported)) {
      return false;
    }
    reported = lastSeen;
    return true;
  }

  private Map<Path, Optional<String>> read() {
    Map<Path, Optional<String>> texts = new HashMap<>();
    sources.paths().forEach(path -> texts.put(path, sources.read(path, new Findings())));
    texts.put(testFile, sources.read(testFile, new Findings()));
    return texts;
  }
}
