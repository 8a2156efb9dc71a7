package io.github.kafkak3s;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The valid bundles in {@code lint/bases}, which tests modify to trigger findings. Each bundle
 * consists of either hand-written manifests or a {@code kafka.yaml}. The {@code environment} bundle
 * is stored in full. Other bundles are stored as a {@link LinePatch} against it, in files such as
 * {@code script.patch}.
 */
public final class GoodBundles {
  private static final Path BASES_DIRECTORY = CaseFiles.groupDirectory("lint/bases");
  private static final String PATCH = ".patch";

  private GoodBundles() {}

  public static SortedSet<String> names() throws IOException {
    SortedSet<String> names = new TreeSet<>();
    try (Stream<Path> entries = Files.list(BASES_DIRECTORY)) {
      entries
          .filter(entry -> Files.isDirectory(entry) || entry.toString().endsWith(PATCH))
          .forEach(entry -> names.add(entry.getFileName().toString().replace(PATCH, "")));
    }
    return names;
  }

  public static SortedMap<String, String> readFiles(String name) throws IOException {
    Path patch = BASES_DIRECTORY.resolve(name + PATCH);
    return Files.exists(patch)
        ? LinePatch.apply(readFiles("environment"), Files.readString(patch))
        : CaseFiles.readFiles(BASES_DIRECTORY.resolve(name));
  }
}
