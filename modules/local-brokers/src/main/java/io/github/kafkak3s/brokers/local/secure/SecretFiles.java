package io.github.kafkak3s.brokers.local.secure;

import io.github.kafkak3s.core.certificates.PrivateDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * An owner-only directory with one file per secret. Properties files reference the secrets through
 * a config provider (KIP-421), so they contain no secrets themselves.
 */
record SecretFiles(Path path) {
  /** The name of the config provider that reads the secret files. */
  static final String PROVIDER = "testcredentials";

  /** Makes the path absolute. The directory is not created until the first file is written. */
  SecretFiles {
    path = path.toAbsolutePath();
  }

  /** Writes a binary file unless it already exists. */
  Path write(String name, byte[] content) throws IOException {
    PrivateDirectory directory = PrivateDirectory.openOrCreate(path);
    if (!Files.exists(directory.pathOf(name))) {
      directory.create(name, content);
    }
    return directory.pathOf(name);
  }

  /** Writes a text file unless it already exists. */
  Path write(String name, String content) throws IOException {
    return write(name, content.getBytes(StandardCharsets.UTF_8));
  }

  /** Writes a file unless it already exists, and returns a config provider reference to it. */
  String writeAndGetReference(String name, String content) throws IOException {
    write(name, content);
    return "${" + PROVIDER + ":" + ProviderPaths.forReference(path) + ":" + name + "}";
  }

  static boolean isReference(String value) {
    return value.contains("${" + PROVIDER + ":");
  }
}
