package io.github.kafkak3s.manifests.bundle;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Writes generated files through temporary files and atomic renames. Each instance uses unique
 * temporary names, so that concurrent runs cannot rename each other's half-written files.
 */
final class AtomicFileWriter {
  private static final int MAX_RENAME_ATTEMPTS = 3;

  private final String run =
      HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
  private final Map<Path, OutputComparison.ComparedFile> staged = new LinkedHashMap<>();
  private final List<Path> created = new ArrayList<>();
  private final List<String> written = new ArrayList<>();
  private final List<String> removed = new ArrayList<>();
  private String current = "";
  private String action = "written";
  private int planned;

  /**
   * Writes all content to temporary files, renames them to their targets, and then removes stale
   * files. If an exception is thrown, the accessors of this class report how far the write got.
   */
  void applyChanges(OutputComparison comparison) throws IOException {
    List<OutputComparison.ComparedFile> items =
        comparison.files().stream().filter(item -> item.state().needsWriting()).toList();
    planned = items.size();
    for (OutputComparison.ComparedFile item : items) {
      current = item.name();
      createDirectories(item.path().getParent());
      stageInTemporaryFile(item);
    }
    for (Map.Entry<Path, OutputComparison.ComparedFile> entry : List.copyOf(staged.entrySet())) {
      current = entry.getValue().name();
      renameToTarget(entry.getKey(), entry.getValue());
      staged.remove(entry.getKey());
      written.add(current);
    }
    action = "removed";
    for (OutputComparison.ComparedFile item : comparison.files()) {
      if (item.state().needsRemoval()) {
        current = item.name();
        if (Files.deleteIfExists(item.path())) {
          removed.add(current);
        }
      }
    }
  }

  /** Deletes the remaining temporary files and the empty directories that this run created. */
  void deleteStagedFiles() {
    List<Path> paths = new ArrayList<>(staged.keySet());
    for (int i = created.size() - 1; i >= 0; i--) {
      paths.add(created.get(i));
    }
    for (Path path : paths) {
      try {
        Files.deleteIfExists(path);
      } catch (IOException e) {
        // Ignore the failure: the next run removes leftover temporary files, and non-empty
        // directories are meant to be kept.
      }
    }
  }

  String currentFileName() {
    return current;
  }

  /**
   * Returns the operation on the current file, either "written" or "removed", for use in error
   * messages.
   */
  String currentOperation() {
    return action;
  }

  /** Describes how many files were written, for error messages. */
  String describeProgress() {
    if (planned == 0) {
      return "no file had to be written";
    }
    return written.isEmpty()
        ? "nothing was written"
        : written.size() + " of " + planned + " files were written";
  }

  List<String> writtenFiles() {
    return written;
  }

  List<String> removedFiles() {
    return removed;
  }

  private void stageInTemporaryFile(OutputComparison.ComparedFile item) throws IOException {
    Path target = item.path();
    Path temporary = target.resolveSibling(
        GeneratedFileMarkers.temporaryName(target.getFileName().toString(), run));
    staged.put(temporary, item);
    writeTemporaryFile(temporary, item.compiledText());
  }

  /**
   * Writes a file without fsync, because syncing costs about 2 ms per file and protects only
   * against power failure. A power failure may leave an empty file, which the next run overwrites.
   */
  private static void writeTemporaryFile(Path temporary, String text) throws IOException {
    Files.write(temporary, text.getBytes(StandardCharsets.UTF_8), CREATE_NEW, WRITE);
  }

  private static void renameToTarget(Path temporary, OutputComparison.ComparedFile item)
      throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        Files.move(temporary, item.path(), ATOMIC_MOVE, REPLACE_EXISTING);
        return;
      } catch (NoSuchFileException e) {
        if (attempt == MAX_RENAME_ATTEMPTS) {
          throw e;
        }
        // A concurrent run mistook the temporary file for a leftover and deleted it, so write the
        // file again.
        writeTemporaryFile(temporary, item.compiledText());
      }
    }
  }

  private void createDirectories(Path directory) throws IOException {
    if (directory == null || Files.isDirectory(directory)) {
      return;
    }
    createDirectories(directory.getParent());
    try {
      Files.createDirectory(directory);
      created.add(directory);
    } catch (FileAlreadyExistsException e) {
      if (!Files.isDirectory(directory, NOFOLLOW_LINKS)) {
        throw e;
      }
    }
  }
}
