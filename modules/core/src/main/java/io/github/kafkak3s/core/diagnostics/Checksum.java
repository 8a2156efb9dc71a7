package io.github.kafkak3s.core.diagnostics;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Computes the SHA-256 of a sequence of strings. Each string is terminated with NUL, so string
 * boundaries affect the hash.
 */
public final class Checksum {
  private final MessageDigest digest = sha256();

  public Checksum add(String text) {
    digest.update(text.getBytes(StandardCharsets.UTF_8));
    digest.update((byte) 0);
    return this;
  }

  /** Returns the checksum as 64 hexadecimal digits and resets the digest. */
  public String toHexAndReset() {
    return HexFormat.of().formatHex(digest.digest());
  }

  /** Returns the 32-byte SHA-256 of the given bytes. */
  public static byte[] of(byte[] bytes) {
    return sha256().digest(bytes);
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
