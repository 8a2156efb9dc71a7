package io.github.kafkak3s.compiler.secrets;

import io.github.kafkak3s.core.certificates.PrivateDirectory;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The arguments of a printed shell command, with one entry for each Secret. The command reads a
 * long list from a file in the Secrets directory.
 *
 * @param fileName a name that {@code kubectl create -f} ignores in a directory
 * @param option the option that precedes each entry, such as {@code -f}
 * @param entries the arguments, quoted for a shell
 */
public record ArgumentList(String fileName, Optional<String> option, List<String> entries) {
  private static final int MAX_PRINTED = 10;

  private boolean isLong() {
    return entries.size() > MAX_PRINTED;
  }

  public void writeIfLong(PrivateDirectory directory) throws IOException {
    if (isLong()) {
      // With "=", xargs cannot separate an option from its value.
      directory.replace(fileName, join("=", "\n") + "\n");
    }
  }

  /** Returns the command with the arguments. It does not run if the file is missing. */
  public String appendTo(String command, String quotedDirectory) {
    return isLong()
        ? "xargs " + command + " < " + quotedDirectory + "/" + fileName
        : command + " " + join(" ", " ");
  }

  private String join(String afterOption, String delimiter) {
    String prefix = option.map(name -> name + afterOption).orElse("");
    return prefix + String.join(delimiter + prefix, entries);
  }
}
