package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.CaseFiles;
import io.github.kafkak3s.Executables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A local shell that substitutes for an image's {@code /bin/sh}.
 *
 * @param command the shell executable and its leading arguments
 * @param path the {@code PATH} for commands that a script calls
 */
record Shell(List<String> command, String path) {
  /** The host's {@code /bin/sh}. */
  static final Shell SYSTEM = new Shell(List.of("/bin/sh"), "/usr/bin:/bin");

  /** Returns dash, Debian's strict POSIX shell. */
  static Shell dash() {
    return new Shell(List.of(Executables.find("dash").orElseThrow().toString()), "/usr/bin:/bin");
  }

  /** Returns the BusyBox shell and applets used by Alpine images. */
  static Shell busybox() throws IOException {
    Path applets = Files.createDirectories(CaseFiles.forkDirectory("busybox"));
    for (String applet : List.of(
        "sh", "cp", "grep", "tee", "cat", "env", "sed", "tr", "tail", "ls", "timeout", "mkdir",
        "rm", "sync", "cut", "date", "seq", "stat", "touch")) {
      Path link = applets.resolve(applet);
      if (!Files.exists(link)) {
        Files.createSymbolicLink(link, Executables.find("busybox").orElseThrow());
      }
    }
    return new Shell(List.of(applets.resolve("sh").toString()), applets.toString());
  }
}
