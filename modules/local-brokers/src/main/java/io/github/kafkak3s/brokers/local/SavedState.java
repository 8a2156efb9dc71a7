package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.core.certificates.PrivateDirectory;
import io.github.kafkak3s.core.diagnostics.Checksum;
import io.github.kafkak3s.core.kafka.PropertiesText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The credentials, ports and disks that a local cluster keeps across restarts, so that running
 * clients can reconnect. They are in an owner-only subdirectory of the run directory. The values
 * also stay in this object, which restores them if {@code mvn clean} deletes that directory.
 */
public final class SavedState {

  static final String DIRECTORY = "saved";
  private static final String FILE = "state.properties";
  private static final String DISKS = "disks";
  private static final String OTHER_DISKS = "other-disks";
  private static final String LAYOUT_KEY = "disks.layout";
  private static final String CHECKSUM_KEY = "checksum";

  private final boolean isPersistent;
  private final Map<String, String> values = new TreeMap<>();
  private Path directory;
  private boolean reusesDisks;
  private boolean shouldDiscardDisks;

  private SavedState(boolean isPersistent) {
    this.isPersistent = isPersistent;
  }

  /** Returns a state that is never written, for a cluster that leaves nothing behind. */
  public static SavedState temporary() {
    return new SavedState(false);
  }

  /** Returns a state that continues the previous run in the same directory. */
  public static SavedState persistent() {
    return new SavedState(true);
  }

  public boolean isPersistent() {
    return isPersistent;
  }

  /**
   * Reads the saved values, and selects the disks that fit the cluster. Other disks are set aside
   * until their layout returns.
   *
   * @param layout describes everything that is fixed when the disks are formatted
   */
  void open(Path runDirectory, String layout) throws IOException {
    if (!isPersistent) {
      return;
    }
    directory = runDirectory.resolve(DIRECTORY);
    Path file = PrivateDirectory.openOrCreate(directory).pathOf(FILE);
    if (values.isEmpty() && Files.isRegularFile(file)) {
      values.putAll(readIfIntact(file));
    }
    String previous = values.put(LAYOUT_KEY, layout);
    if (shouldDiscardDisks) {
      RunDirectory.deleteRecursively(directory.resolve(DISKS));
      RunDirectory.deleteRecursively(directory.resolve(OTHER_DISKS));
      shouldDiscardDisks = false;
    } else if (!layout.equals(previous)) {
      switchDisks(Objects.toString(previous, ""), layout);
    }
    reusesDisks = Files.isDirectory(directory.resolve(DISKS));
  }

  /**
   * Disks whose saved values are lost are not used again, because their credentials are unknown.
   */
  private void switchDisks(String previousLayout, String layout) throws IOException {
    Path disks = directory.resolve(DISKS);
    Path others = directory.resolve(OTHER_DISKS);
    if (Files.isDirectory(disks)) {
      String name = UUID.randomUUID().toString();
      Files.move(disks, Files.createDirectories(others).resolve(name));
      values.put(keyOfOtherDisks(previousLayout), name);
    }
    String earlier = values.remove(keyOfOtherDisks(layout));
    if (earlier != null && Files.isDirectory(others.resolve(earlier))) {
      Files.move(others.resolve(earlier), disks);
    }
    save();
  }

  private static String keyOfOtherDisks(String layout) {
    return OTHER_DISKS + "." + new Checksum().add(layout).toHexAndReset();
  }

  /** Returns no values for a damaged file, so that the cluster starts from scratch. */
  private static Map<String, String> readIfIntact(Path file) throws IOException {
    Properties properties = new Properties();
    try (InputStream in = Files.newInputStream(file)) {
      properties.load(in);
    } catch (IllegalArgumentException e) {
      return Map.of();
    }
    Map<String, String> saved = new TreeMap<>();
    properties.stringPropertyNames().forEach(key -> saved.put(key, properties.getProperty(key)));
    String checksum = saved.remove(CHECKSUM_KEY);
    return checksumOf(saved).equals(checksum) ? saved : Map.of();
  }

  private static String checksumOf(Map<String, String> entries) {
    return new Checksum().add(PropertiesText.serialize(entries)).toHexAndReset();
  }

  public Optional<String> get(String key) {
    return Optional.ofNullable(values.get(key));
  }

  public void put(String key, String value) {
    values.put(key, value);
  }

  /** Writes the values atomically, if this state is persistent. */
  void save() throws IOException {
    if (isPersistent) {
      Map<String, String> entries = new TreeMap<>(values);
      entries.put(CHECKSUM_KEY, checksumOf(values));
      PrivateDirectory.openOrCreate(directory).replace(FILE, PropertiesText.serialize(entries));
    }
  }

  /** Returns the location to use for a disk, given its default location in the run directory. */
  Path locateDisk(Path disk) {
    return isPersistent
        ? directory.resolve(DISKS).resolve(directory.getParent().relativize(disk))
        : disk;
  }

  /** Returns whether the cluster has the disks of an earlier run. */
  public boolean reusesDisks() {
    return reusesDisks;
  }

  /** Makes the next cluster that uses this object start with empty disks. */
  public void discardDisks() {
    shouldDiscardDisks = true;
  }
}
