package io.github.kafkak3s.core.kafka;

import io.github.kafkak3s.core.diagnostics.Checksum;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Generates and validates cluster ids: 16 bytes in unpadded base64url (22 characters), as printed
 * by {@code org.apache.kafka.common.Uuid}. Kafka 3.7 and later accept any string.
 */
public final class ClusterIds {
  private static final int ID_BYTE_LENGTH = 16;
  private static final int CHARACTERS = 22;
  private static final String PADDING = "==";

  /** Well-known ids from images, charts and examples, with their origin. */
  private static final Map<String, String> WELL_KNOWN_IDS = Map.of(
      "5L6g3nShT-eMCtK--X86sw", "the default of the image apache/kafka",
      "4L6g3nShT-eMCtK--X86sw", "copied from the examples of the image apache/kafka",
      "MkU3OEVBNTcwNTJENDM2Qk", "copied from the examples of Confluent Platform",
      "oUl0u_8RQBym0t93b891HA", "the default of a Helm chart",
      "abcdefghijklmnopqrstuv", "copied from examples for Bitnami's image");

  private ClusterIds() {}

  /**
   * Derives a stable cluster id from the cluster's names, for clusters without an explicit id.
   *
   * @param environment the environment name; empty if there is none
   */
  public static String derive(String namespace, String name, String environment) {
    String seed = "kafka-k3s/v1\n" + namespace + "\n" + name + "\n" + environment;
    byte[] digest = Checksum.of(seed.getBytes(StandardCharsets.UTF_8));
    while (!isUsable(Arrays.copyOf(digest, ID_BYTE_LENGTH))) {
      digest = Checksum.of(digest);
    }
    return encode(Arrays.copyOf(digest, ID_BYTE_LENGTH));
  }

  /** Returns a random id for a new kafka.yaml. */
  public static String random(RandomGenerator random) {
    byte[] bytes = new byte[ID_BYTE_LENGTH];
    do {
      random.nextBytes(bytes);
    } while (!isUsable(bytes));
    return encode(bytes);
  }

  /** Returns why a string is not a suitable cluster id, or empty if it is suitable. */
  public static Optional<String> findProblem(String id) {
    if (WELL_KNOWN_IDS.containsKey(id)) {
      return warningIfWellKnown(id);
    }
    Optional<String> stored = canonicalFormIfDifferent(id);
    if (stored.isPresent()) {
      return Optional.of("is stored by Kafka in a different spelling, " + stored.get());
    }
    byte[] bytes = decode(id);
    if (bytes.length != ID_BYTE_LENGTH) {
      return Optional.of(
          "is not a valid Kafka UUID, which is 16 bytes in base64url (22 characters, no padding)");
    }
    if (id.startsWith("-")) {
      return Optional.of("begins with a hyphen, which kafka-storage parses as an option");
    }
    return isReserved(bytes) ? Optional.of("is reserved by Kafka") : Optional.empty();
  }

  /** Returns whether Kafka's {@code Uuid.fromString} accepts an id. */
  public static boolean isUuid(String id) {
    return decode(id).length == ID_BYTE_LENGTH;
  }

  /**
   * Returns a message if the id decodes to a well-known id that other clusters are likely to share.
   */
  public static Optional<String> warningIfWellKnown(String id) {
    for (Map.Entry<String, String> each : WELL_KNOWN_IDS.entrySet()) {
      if (Arrays.equals(decode(each.getKey()), decode(id))) {
        return Optional.of("is " + each.getValue() + ", so different clusters would share it");
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the canonical form of a non-canonical id. Several strings can decode to the same bytes:
   * the last character has spare bits, and Kafka up to 3.6 also accepts padding.
   */
  public static Optional<String> canonicalFormIfDifferent(String id) {
    byte[] bytes = decode(id);
    return bytes.length == ID_BYTE_LENGTH && !encode(bytes).equals(id)
        ? Optional.of(encode(bytes))
        : Optional.empty();
  }

  private static byte[] decode(String id) {
    boolean isPadded = id.length() == CHARACTERS + PADDING.length() && id.endsWith(PADDING);
    if (id.length() != CHARACTERS && !isPadded) {
      return new byte[0];
    }
    try {
      return Base64.getUrlDecoder().decode(id);
    } catch (IllegalArgumentException e) {
      return new byte[0];
    }
  }

  private static boolean isUsable(byte[] bytes) {
    return !encode(bytes).startsWith("-") && !isReserved(bytes);
  }

  // Kafka reserves the ids 0 and 1 (see Uuid.RESERVED).
  private static boolean isReserved(byte[] bytes) {
    return new BigInteger(1, bytes).compareTo(BigInteger.ONE) <= 0;
  }

  private static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
