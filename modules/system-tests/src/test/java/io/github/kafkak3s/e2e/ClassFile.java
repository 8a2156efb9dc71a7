package io.github.kafkak3s.e2e;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Base64;

/**
 * A test program that a ConfigMap delivers to a pod.
 *
 * @param path the path of the file on the class path
 */
record ClassFile(String className, String path, String base64) {
  static ClassFile of(Class<?> mainClass) {
    String path = mainClass.getName().replace('.', '/') + ".class";
    try (InputStream bytes = mainClass.getResourceAsStream("/" + path)) {
      String base64 = Base64.getEncoder().encodeToString(bytes.readAllBytes());
      return new ClassFile(mainClass.getName(), path, base64);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
