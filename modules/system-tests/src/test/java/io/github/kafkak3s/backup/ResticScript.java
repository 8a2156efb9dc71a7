package io.github.kafkak3s.backup;

import io.github.kafkak3s.Executables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;

/**
 * Wraps restic for programs in the test JVM. The script sets the password, since a JVM cannot
 * change its own environment. After {@code init}, it gives the new repository the cheap key of an
 * {@link EmptyRepository}.
 */
final class ResticScript {
  /** Each repository needs its own id. Further repositories keep the key that restic chose. */
  private static final int SPARE_REPOSITORIES = 40;

  private ResticScript() {}

  /** Writes the script, whose arguments must start with {@code --repo <directory>}. */
  static Path write(Path directory) throws IOException, GeneralSecurityException {
    Path spares = directory.resolve("spare-repositories");
    for (int i = 0; i < SPARE_REPOSITORIES; i++) {
      EmptyRepository.write(spares.resolve(Integer.toString(i)));
    }
    Path script = Files.writeString(directory.resolve("restic"), """
        #!/bin/sh
        set -e
        export RESTIC_PASSWORD=%s
        restic='%s'
        case " $* " in
          *" init "*) "$restic" --no-cache "$@" ;;
          *) exec "$restic" --no-cache "$@" ;;
        esac
        for config in '%s'/*/config; do
          [ -f "$config" ] || break
          rm -rf "$2/keys"
          exec mv -f "$config" "$(dirname "$config")/keys" "$2"
        done
        """.formatted(
            EmptyRepository.PASSWORD, Executables.find("restic").orElseThrow(), spares));
    return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
  }
}
