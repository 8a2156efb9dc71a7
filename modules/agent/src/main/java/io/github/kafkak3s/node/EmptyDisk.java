package io.github.kafkak3s.node;

import io.github.kafkak3s.node.format.FormatGuard;
import io.github.kafkak3s.program.FatalErrors;
import java.nio.file.Path;
import java.security.Security;

/** Runs the {@link FormatGuard} in the init container of a controller. */
public final class EmptyDisk {
  private EmptyDisk() {}

  /**
   * Exits with code 0 once the disk may be formatted.
   *
   * @param arguments the paths of the controller's properties file and of the format policy file,
   *     which contains {@code bootstrap=true} if a new cluster may form
   */
  public static void main(String[] arguments) throws Exception {
    FatalErrors.install("The format guard ran out of memory.");
    Security.setProperty("networkaddress.cache.ttl", "1");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
    new FormatGuard(Path.of(arguments[0]), Path.of(arguments[1])).awaitFormatPermission();
    System.exit(0);
  }
}
