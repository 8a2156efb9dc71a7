package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.CaseFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A local shell that substitutes for an image's {@code /bin/sh}.
 *
 * @param command the shell executable and its leading arguments
 * @param path the {@code PATH} for commands that a script calls
 */
record Shell(List<String> command, String path) {
  /** The host's {@code /bin/sh}. */
  static final Shell SYSTEM = new Shell(List.of("/bin/sh"), "/usr/bin:/bin");

  /** Returns dash, Debian's strict POSIX shell, or empty if it is not installed. */
  static Optional<Shell> dash() {
    return findExecutable("dash").map(dash -> new Shell(List.of(dash.toString()), "/usr/bin:/bin"));
  }

  /**
   * Returns the BusyBox shell and applets used by Alpine images, or empty if BusyBox is not
   * installed.
   */
  static Optional<Shell> busybox() throws IOException {
    Optional<Path> busybox = findExecutable("busybox");
    if (busybox.isPresent()) {
      Path applets = Files.createDirectories(CaseFiles.forkDirectory("busybox"));
      for (String applet :
          List.of("sh", "cp", "grep", "tee", "cat", "env", "sed", "tr", "tail", "ls", "timeout")) {
        Path link = applets.resolve(applet);
        if (!Files.exists(link)) {
          Files.createSymbolicLink(link, busybox.get());
        }
      }
      return Optional.of(new Shell(List.of(applets.resolve("sh").toString()), applets.toString()));
    }
    return Optional.empty();
  }

  private static Optional<Path> findExecutable(String name) {
    return List.of("/usr/bin", "/bin", "/usr/local/bin").stream()
        .map(directory -> Path.of(directory, name))
        .filter(Files::isExecutable)
        .findFirst();
  }
}
