package io.github.kafkak3s.manifests.objects;

import io.github.kafkak3s.core.kafka.KafkaImage;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A container image reference.
 *
 * @param text the reference as written
 * @param repository the repository, including the registry if one is given
 */
public record ImageRef(
    String text, String repository, Optional<String> tag, Optional<String> digest) {
  private static final Pattern VERSION = Pattern.compile("v?([0-9]+(?:\\.[0-9]+)*).*");

  /** Parses an image reference. Never fails, even on malformed text. */
  public static ImageRef parse(String text) {
    String rest = text;
    Optional<String> digest = Optional.empty();
    int at = rest.indexOf('@');
    if (at >= 0) {
      digest = Optional.of(rest.substring(at + 1));
      rest = rest.substring(0, at);
    }
    Optional<String> tag = Optional.empty();
    int colon = rest.lastIndexOf(':');
    if (colon > rest.lastIndexOf('/')) {
      tag = Optional.of(rest.substring(colon + 1));
      rest = rest.substring(0, colon);
    }
    return new ImageRef(text, rest, tag, digest);
  }

  /**
   * Returns whether the reference is mutable: it has no digest, and its tag is {@code latest} or
   * missing.
   */
  public boolean isMutable() {
    return digest.isEmpty() && tag.orElse("latest").equals("latest");
  }

  /** Returns the Kafka image family, which determines the startup behaviour. */
  public KafkaImage kafkaImageFamily() {
    return KafkaImage.of(repository);
  }

  /** Returns the shell behind {@code /bin/sh} in this image, or an empty string if unknown. */
  public String defaultShell() {
    return kafkaImageFamily().shell(tag.orElse(""));
  }

  /**
   * Returns whether two references have the same digest but tags with different versions. The
   * digest determines the image, so one tag must be wrong.
   */
  public boolean hasSameDigestButOtherVersion(ImageRef other) {
    if (digest.isEmpty() || !digest.equals(other.digest)) {
      return false;
    }
    String version = versionPrefix();
    String otherVersion = other.versionPrefix();
    return !version.startsWith(otherVersion) && !otherVersion.startsWith(version);
  }

  /** Returns the tag's version with a trailing dot, such as {@code 4.3.1.}, or an empty string. */
  private String versionPrefix() {
    Matcher matcher = VERSION.matcher(tag.orElse(""));
    return matcher.matches() ? matcher.group(1) + "." : "";
  }

  /** Returns the last two segments of the repository. */
  public String shortRepository() {
    String[] segments = repository.split("/");
    return segments.length < 2
        ? repository
        : segments[segments.length - 2] + "/" + segments[segments.length - 1];
  }
}
