package io.github.kafkak3s;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Valid bundles in {@code lint/bases} that tests modify to trigger findings. Each is either
 * hand-written manifests or a {@code kafka.yaml}. The {@code environment} bundle is stored in full,
 * and others such as {@code script.patch} are stored as a {@link LinePatch} against it.
 */
public final class GoodBundles {
  private static final Path GROUP = CaseFiles.groupDirectory("lint/bases");
  private static final String PATCH = ".patch";

  private GoodBundles() {}

  /** Returns the bundle names, sorted. */
  public static SortedSet<String> names() throws IOException {
    SortedSet<String> names = new TreeSet<>();
    try (Stream<Path> entries = Files.list(GROUP)) {
      entries
          .filter(entry -> Files.isDirectory(entry) || entry.toString().endsWith(PATCH))
          .forEach(entry -> names.add(entry.getFileName().toString().replace(PATCH, "")));
    }
    return names;
  }

  /** Returns the files of a bundle, keyed by name. */
  public static SortedMap<String, String> readFiles(String name) throws IOException {
    Path patch = GROUP.resolve(name + PATCH);
    return Files.exists(patch)
        ? LinePatch.apply(readFiles("environment"), Files.readString(patch))
        : CaseFiles.readFiles(GROUP.resolve(name));
  }
}
