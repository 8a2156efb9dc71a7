package io.github.kafkak3s.core.diagnostics;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Reads classpath resources packaged with the plugin. */
public final class Resources {
  private Resources() {}

  /**
   * Reads a text resource with LF line endings, so that a CRLF checkout does not affect generated
   * files.
   */
  public static String readText(Class<?> owner, String name) {
    return decodeText(readBytes(owner, name));
  }

  private static String decodeText(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8).replace("\r\n", "\n");
  }

  /** Reads all text resources in a directory such as {@code pages/}, by file name. */
  static Map<String, String> readDirectory(Class<?> owner, String directory) {
    String prefix = owner.getPackageName().replace('.', '/') + "/" + directory;
    Map<String, String> texts = new TreeMap<>();
    try {
      File classes =
          new File(owner.getProtectionDomain().getCodeSource().getLocation().toURI());
      if (classes.isDirectory()) {
        for (String name : new File(classes, prefix).list()) {
          texts.put(name, readText(owner, directory + name));
        }
        return texts;
      }
      // Read the jar directly, because a class loader would query all its parents for each file.
      try (ZipFile jar = new ZipFile(classes)) {
        for (ZipEntry entry : Collections.list(jar.entries())) {
          if (entry.getName().startsWith(prefix) && !entry.isDirectory()) {
            byte[] bytes = jar.getInputStream(entry).readNBytes((int) entry.getSize());
            texts.put(entry.getName().substring(prefix.length()), decodeText(bytes));
          }
        }
      }
      return texts;
    } catch (IOException | URISyntaxException e) {
      throw new IllegalStateException("the plugin's jar cannot be read", e);
    }
  }

  public static byte[] readBytes(Class<?> owner, String name) {
    try (InputStream in = owner.getResourceAsStream(name)) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(name, e);
    }
  }

  /** Returns the lines of a resource, skipping {@code #} comments. */
  public static List<String> readLines(Class<?> owner, String name) {
    return readText(owner, name).lines().filter(line -> !line.startsWith("#")).toList();
  }

  /** Returns the rows of a tab-separated resource. */
  public static List<String[]> readTsvRows(Class<?> owner, String name) {
    return readLines(owner, name).stream().map(line -> line.split("\t")).toList();
  }
}
