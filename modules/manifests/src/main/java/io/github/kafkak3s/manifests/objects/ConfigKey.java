package io.github.kafkak3s.manifests.objects;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlScalar;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * One key of a ConfigMap or Secret.
 *
 * @param object the ConfigMap or Secret
 * @param scalar the value as written; each line of a block scalar has its own location
 * @param text the decoded value that pods see, or empty if it is binary or invalid base64
 */
public record ConfigKey(
    K8sObject object,
    String key,
    SourceLocation keyLocation,
    YamlScalar scalar,
    Optional<String> text) {
  /** The number of base64 characters (48 bytes) to inspect for binary content. */
  private static final int BINARY_CHECK_LENGTH = 64;

  /**
   * Returns the keys of a ConfigMap or Secret, in order. {@code stringData} overrides {@code data}.
   */
  public static Map<String, ConfigKey> of(K8sObject object) {
    return object.dataKeys();
  }

  static Map<String, ConfigKey> readKeys(K8sObject object) {
    boolean isSecret = object.hasKind("Secret");
    Map<String, ConfigKey> held = new LinkedHashMap<>();
    addKeysFromField(object, "data", isSecret, held);
    addKeysFromField(object, "binaryData", true, held);
    if (isSecret) {
      addKeysFromField(object, "stringData", false, held);
    }
    return held;
  }

  private static void addKeysFromField(
      K8sObject object, String field, boolean isBase64, Map<String, ConfigKey> keys) {
    for (YamlMap.Entry entry : object.node().entriesAt(field)) {
      if (entry.value() instanceof YamlScalar scalar) {
        Optional<String> text =
            isBase64 ? decodeBase64Text(scalar.textAt()) : Optional.of(scalar.textAt());
        String key = entry.name();
        keys.put(
            key,
            new ConfigKey(
                object,
                key,
                entry.keyLocation(),
                scalar,
                text.map(object::expandVaultPlaceholders)));
      }
    }
  }

  private static Optional<String> decodeBase64Text(String text) {
    try {
      if (isBinary(text)) {
        return Optional.empty();
      }
      String written = text.replace("\n", "").replace("\r", "");
      return Optional.of(new String(Base64.getDecoder().decode(written), StandardCharsets.UTF_8));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Looks for a NUL byte, which jars, executables and keystores have near the start. */
  private static boolean isBinary(String base64) {
    StringBuilder start = new StringBuilder();
    base64
        .chars()
        .filter(c -> c != '\n' && c != '\r')
        .limit(BINARY_CHECK_LENGTH)
        .forEach(start::appendCodePoint);
    for (byte each : Base64.getDecoder().decode(start.toString())) {
      if (each == 0) {
        return true;
      }
    }
    return false;
  }

  /** Returns the source location of a 1-based line of the value. */
  public SourceLocation locationOfLine(int line) {
    return text.isPresent() && text.get().equals(object.expandVaultPlaceholders(scalar.text()))
        ? scalar.locationOfLine(line)
        : scalar.location();
  }
}
