package io.github.kafkak3s.manifests.bundle;

import io.github.kafkak3s.manifests.bundle.OutputComparison.ComparedFile;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The {@code .gitattributes} of a new output directory. It belongs to the user afterwards, so it is
 * never compared, replaced or restored.
 */
public final class GitAttributes {
  private static final String FILE_NAME = ".gitattributes";

  private static final String TEXT = """
      # Keeps the Base64 of jars out of diffs. mvn kafka-k3s:check verifies these files.
      *.jar-configmap.yaml -diff
      *-provision-program-configmap.yaml -diff
      *-backup-program-configmap.yaml -diff
      *-program.[0-9]-configmap.yaml -diff
      """;

  private GitAttributes() {}

  /** Adds the file to a comparison if neither it nor any generated file exists yet. */
  public static OutputComparison addIfOutputIsNew(BundleStore store, OutputComparison comparison) {
    Path path = store.output().resolve(FILE_NAME);
    boolean isNew = comparison.files().stream()
        .noneMatch(file -> file.state() == FileState.UNCHANGED || file.state() == FileState.EDITED);
    if (!isNew || Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
      return comparison;
    }
    List<ComparedFile> files = new ArrayList<>(comparison.files());
    // The file is written first, because the directory is no longer new after an interrupted write.
    String name = store.displayName() + "/" + FILE_NAME;
    files.add(0, new ComparedFile(path, name, FileState.MISSING, ManifestFile.of(TEXT)));
    return new OutputComparison(files);
  }
}
