package io.github.kafkak3s.backup.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsTest {
  @ParameterizedTest
  @CsvSource({
    "cache, true",
    "cache-keys, false",
    "Cache, false",
    "tmp.orders, true",
    "tmp., true",
    "tmp, false",
    "tmp-orders, false",
    "my.tmp.orders, false"
  })
  void excludesOnlyExactNamesAndLiteralPrefixes(String topic, boolean isExcluded)
      throws IOException {
    assertEquals(isExcluded, parse("exclude/cache=true", "exclude/tmp.*=true").isExcluded(topic));
  }

  /** An empty declared config replaces the config in the backup, and a missing one does not. */
  @Test
  void distinguishesEmptyConfigFromUndeclaredTopic() throws IOException {
    Settings settings = parse(
        "declared/orders/state=present",
        "declared/orders-eu/state=present",
        "declared/orders-eu/config/retention.ms=1");
    assertEquals(Optional.of(Map.of()), settings.declaredConfig("orders"));
    assertEquals(Optional.of(Map.of("retention.ms", "1")), settings.declaredConfig("orders-eu"));
    assertEquals(Optional.empty(), settings.declaredConfig("order"));
  }

  @Test
  void readsAllPartsUnlessTheyAreFromDifferentCommits(@TempDir Path directory) throws IOException {
    Files.createFile(directory.resolve("client.properties"));
    Files.writeString(directory.resolve("backup.properties"), "parts=2\ndeclared/a/state=present");
    assertThrows(IOException.class, () -> Settings.read(directory));
    Path part = Files.writeString(directory.resolve("topics-2.properties"), "parts=3");
    assertThrows(IOException.class, () -> Settings.read(directory));

    Files.writeString(part, "parts=2\ndeclared/b/state=present\ndeclared/b/config/retention.ms=1");
    Settings settings = Settings.read(directory);
    assertEquals(Optional.of(Map.of()), settings.declaredConfig("a"));
    assertEquals(Optional.of(Map.of("retention.ms", "1")), settings.declaredConfig("b"));
  }

  @ParameterizedTest
  @CsvSource({
    "restore/allowPartial=true, '[MISSING_PARTITIONS, OUTDATED_BACKUPS, EXPIRED_RECORDS]'",
    "restore/allowPartial=false, []",
    "restore/allow/missingPartitions=true, [MISSING_PARTITIONS]",
    "restore/allow/outdatedBackups=true, [OUTDATED_BACKUPS]",
    "restore/allow/expiredRecords=true, [EXPIRED_RECORDS]"
  })
  void waivesOnlyTheNamedRisks(String line, String waived) throws IOException {
    assertEquals(
        waived,
        Stream.of(Settings.Waiver.values()).filter(parse(line)::allows).toList().toString());
  }

  @ParameterizedTest
  @CsvSource({"256, 256", "365, 256", "30, 30"})
  void verifiesInNoMorePartsThanResticAllows(int days, int parts) throws IOException {
    assertEquals(parts, parse("verifyDays=" + days).verifyDays());
  }

  private static Settings parse(String... lines) throws IOException {
    return new Settings(PropertyTree.parse(String.join("\n", lines)), Map.of());
  }
}
