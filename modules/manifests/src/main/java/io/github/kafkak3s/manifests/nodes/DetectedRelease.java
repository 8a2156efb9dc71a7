package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.manifests.objects.ImageRef;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Determines the Kafka release that an image is checked against.
 *
 * @param isKnown whether the tag identifies this release or its minor version
 */
public record DetectedRelease(KafkaRelease release, boolean isKnown) {
  /** The release assumed for a node in ZooKeeper mode whose image tag has no Kafka version. */
  static final DetectedRelease LAST_WITH_ZOOKEEPER =
      new DetectedRelease(KafkaReleases.lastBefore(Threshold.KRAFT_ONLY), false);

  private static final Pattern VERSION =
      Pattern.compile("v?(?:2[.]1[23]-)?+([0-9.]*?)[.]?(?![0-9.])");

  /** Matches a Kafka version after the word kafka, as in Strimzi's {@code 0.41.0-kafka-3.7.0}. */
  private static final Pattern KAFKA_PREFIXED_VERSION =
      Pattern.compile("(?i)kafka[-_]?v?(?:2[.]1[123]-)?+([0-9]+(?:[.][0-9]+){1,2})");

  /**
   * Parses image tags such as {@code 4.1.0}, {@code 3.9.0-debian-12-r1} and {@code 2.13-3.9.0}.
   * Confluent versions are mapped to Kafka versions (7.x is 3.x), and {@code latest} is the newest
   * known release. If a release is declared, the tag only selects the patch version.
   */
  public static DetectedRelease of(ImageRef image, Optional<KafkaRelease> declared) {
    if (declared.isPresent()) {
      KafkaRelease said = declared.get();
      KafkaRelease runs = image
          .tag()
          .flatMap(image.kafkaImageFamily()::release)
          .filter(tagged -> tagged.minorVersion().equals(said.minorVersion()))
          .orElse(said);
      return new DetectedRelease(runs, true);
    }
    KafkaRelease newest = KafkaReleases.newest();
    String version = image.tag().map(DetectedRelease::extractVersion).orElse("");
    if (image.kafkaImageFamily().isConfluent()) {
      return ofConfluent(version, newest);
    }
    if (version.isEmpty() || !mayBeKafkaVersion(version)) {
      return new DetectedRelease(newest, false);
    }
    return findClosestRelease(version, newest);
  }

  /**
   * Returns whether the release is only a guess, because the image tag contains no Kafka version.
   * The {@code latest} tag of a known image does not count as a guess.
   */
  boolean isGuess(ImageRef image) {
    String version = image.tag().map(DetectedRelease::extractVersion).orElse("");
    return !isKnown
        && (image.kafkaImageFamily().hasKnownEntrypoint()
            ? version.isEmpty() && !image.isMutable()
            : !mayBeKafkaVersion(version));
  }

  /** Returns whether the image tag names a release older than the threshold. */
  static boolean isBefore(Threshold threshold, ImageRef image) {
    String[] numbers =
        image.tag().map(DetectedRelease::extractVersion).orElse("").split("[.]");
    int line = numbers.length < 2 ? -1 : Digits.parseOrMinusOne(numbers[1], 3);
    // Convert a Confluent Platform version to the Kafka version: for example, 7.6 is Kafka 3.6.
    int tagged = parseMajorVersion(numbers[0]);
    int major = image.kafkaImageFamily().isConfluent() ? Math.max(0, tagged - 4) : tagged;
    return tagged > 0 && line >= 0 && !threshold.appliesToVersion(major + "." + line);
  }

  private static DetectedRelease ofConfluent(String version, KafkaRelease newest) {
    Optional<String> line = KafkaImage.CONFLUENT.kafkaMinorVersion(version);
    if (line.isPresent()) {
      return findClosestRelease(line.get(), newest);
    }
    int major = parseMajorVersion(version);
    return major == 0 || major >= 8 ? new DetectedRelease(newest, false) : LAST_WITH_ZOOKEEPER;
  }

  private static DetectedRelease findClosestRelease(String version, KafkaRelease newest) {
    Optional<KafkaRelease> exact = KafkaReleases.find(version);
    if (exact.isPresent()) {
      return new DetectedRelease(exact.get(), true);
    }
    int major = parseMajorVersion(version);
    if (major > 0 && major < 3) {
      return LAST_WITH_ZOOKEEPER;
    }
    KafkaRelease nearest = major == 0 ? newest : KafkaReleases.bestMatchFor(version);
    return new DetectedRelease(
        nearest,
        nearest.hasExactCatalogue()
            && (version.equals(nearest.minorVersion())
                || version.startsWith(nearest.minorVersion() + ".")));
  }

  /**
   * Returns whether a version number looks like a Kafka release. Custom images can use any
   * versioning scheme, so other numbers are ignored.
   */
  private static boolean mayBeKafkaVersion(String version) {
    int major = parseMajorVersion(version);
    return major >= 1 && major <= 4 && version.indexOf('.') > 0;
  }

  private static int parseMajorVersion(String version) {
    return Math.max(0, Digits.parseOrMinusOne(version.split("[.]", 2)[0], 3));
  }

  /**
   * Extracts the version from a tag: 3.7.0 from {@code v3.7.0-alpine}, or 3.9.0 from
   * {@code 2.13-3.9.0}.
   */
  private static String extractVersion(String tag) {
    Matcher named = KAFKA_PREFIXED_VERSION.matcher(tag);
    if (named.find()) {
      return named.group(1);
    }
    Matcher version = VERSION.matcher(tag);
    return version.lookingAt() ? version.group(1) : "";
  }
}
