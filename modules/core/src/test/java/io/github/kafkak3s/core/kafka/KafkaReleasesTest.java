package io.github.kafkak3s.core.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaReleasesTest {
  /**
   * Returns the latest known patch of a minor version, or the latest release if {@code line} is
   * empty.
   */
  private static KafkaRelease latestPatchOf(String line) {
    return KafkaReleases.all().stream()
        .filter(release -> line.isEmpty() || release.minorVersion().equals(line))
        .reduce((one, other) -> other)
        .orElseThrow();
  }

  @Test
  void releasesAreSortedAndDistinct() {
    List<KafkaRelease> shuffled = new ArrayList<>(KafkaReleases.all());
    Collections.reverse(shuffled);
    assertEquals(KafkaReleases.all(), shuffled.stream().distinct().sorted().toList());
  }

  @Test
  void findRequiresFullVersion() {
    assertEquals("4.3-IV0", KafkaReleases.find("4.3.1").orElseThrow().metadataVersion());
    assertEquals(Optional.empty(), KafkaReleases.find("4.3"));
    assertEquals(Optional.empty(), KafkaReleases.find(""));
  }

  @ParameterizedTest
  @CsvSource({"4.3.99, 4.3", "4.4.99, 4.4", "3.9.17, 3.9"})
  void newerPatchUsesLatestKnownCatalogue(String version, String line) {
    KafkaRelease release = KafkaReleases.find(version).orElseThrow();
    assertEquals(version, release.version());
    assertEquals(latestPatchOf(line).version(), release.catalogueVersion());
    assertFalse(release.hasExactCatalogue());
    assertEquals(latestPatchOf(line).metadataVersion(), release.metadataVersion());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"4.99.0", "99.0.0", "3.8.1", "4.3.x", "4.3.01", "4.3.9.1", "4.3.20261120", "4.30.1"
      })
  void findsNothingForUnknownOrMalformedVersion(String version) {
    assertEquals(Optional.empty(), KafkaReleases.find(version));
  }

  @ParameterizedTest
  @CsvSource({
    "4.3, 4.3",
    "4.3.99, 4.3",
    "4.2.7-rc1, 4.2",
    "3.9, 3.9",
    "3.7.2, 3.9",
    "4.99.0, ''",
    "99.0.0, ''",
    "latest, ''",
    "'', ''"
  })
  void suggestsNearestRelease(String version, String line) {
    assertEquals(latestPatchOf(line), KafkaReleases.suggestionFor(version));
  }

  @Test
  void listsSupportedReleaseRanges() {
    List<String> first = KafkaReleases.all().stream()
        .filter(release -> release.version().endsWith(".0"))
        .map(release -> latestPatchOf(release.minorVersion()).equals(release)
            ? release.version()
            : release.version() + " to " + latestPatchOf(release.minorVersion()).version())
        .toList();
    assertEquals(String.join(", ", first), KafkaReleases.describeSupportedRanges());
  }

  @Test
  void comparesVersionsNumerically() {
    KafkaRelease ten = new KafkaRelease("4.10.0", "4.10.0", "4.10-IV0");
    assertEquals(1, Integer.signum(ten.compareTo(KafkaReleases.find("4.4.0").orElseThrow())));
    assertEquals("4.10", ten.minorVersion());
  }
}
