package io.github.kafkak3s.lint;

import io.github.kafkak3s.core.diagnostics.Checksum;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.JsonPointer;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Computes a stable identity for a finding that does not change when lines move. It is based on the
 * rule, the object, the path within the object and the value at that path.
 */
final class Fingerprint {
  private static final int HASH_BYTES = 16;

  private Fingerprint() {}

  /**
   * Returns the identity of a finding, which consists of the Kubernetes object, the path within
   * that object, and the hash of the given key.
   */
  static Finding.Identity identity(ObjectFinding objectFinding, String key) {
    ObjectFinding named =
        objectFinding.isInObjectSourceFile() ? objectFinding : objectFinding.canonical();
    // The source object of an inline patch is the kustomization, so check the patched object too.
    boolean isInSecret = Stream.of(named.sourceObject(), objectFinding.object())
        .flatMap(Optional::stream)
        .anyMatch(object -> object.group().isEmpty() && object.kind().equals("Secret"));
    return new Finding.Identity(objectIdOf(named), relativePointerOf(named), hash(key), isInSecret);
  }

  /** Hashes a key to 32 hexadecimal digits. */
  static String hash(String key) {
    byte[] checksum = Checksum.of(key.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(checksum, 0, HASH_BYTES);
  }

  /**
   * Returns the text that is hashed to get a finding's fingerprint. It includes the directory, but
   * not the line number or file name.
   */
  static String key(ObjectFinding objectFinding) {
    SourceLocation location = objectFinding.location();
    String directory = location.file().substring(0, location.file().lastIndexOf('/') + 1);
    String pointer = relativePointerOf(objectFinding);
    return String.join(
        "\n",
        objectFinding.ruleId(),
        directory,
        objectIdOf(objectFinding),
        pointer,
        objectFinding.valueName(),
        valueTextOf(objectFinding, pointer));
  }

  /**
   * Identifies a finding's object, such as {@code apps StatefulSet kafka/kafka}. Uses the name in
   * the source file, even if an overlay renames the object. Falls back to the file name if there is
   * no object.
   */
  static String objectIdOf(ObjectFinding objectFinding) {
    if (objectFinding.sourceObject().isEmpty()) {
      return objectFinding.location().file();
    }
    K8sObject object = objectFinding.sourceObject().get();
    String name = object.qualifiedName();
    return object.group().isEmpty()
        ? object.kind() + " " + name
        : object.group() + " " + object.kind() + " " + name;
  }

  /** Returns the JSON pointer of a finding, relative to its object. */
  static String relativePointerOf(ObjectFinding objectFinding) {
    String pointer = objectFinding.location().pointer();
    String start = objectFinding.sourceObject().isPresent()
        ? objectFinding.sourceObject().get().node().pointer()
        : "";
    return pointer.startsWith(start) ? pointer.substring(start.length()) : pointer;
  }

  /**
   * Returns the YAML value that a finding points to. For a block scalar, returns only the affected
   * line.
   */
  static String valueTextOf(ObjectFinding objectFinding, String pointer) {
    // Use the patched object if the finding is in a patch, because a value that a patch sets does
    // not exist in the source object.
    Optional<K8sObject> holder = objectFinding
        .sourceObject()
        .filter(object -> object.file().equals(objectFinding.location().file()))
        .or(objectFinding::object);
    String[] path = JsonPointer.tokens(pointer).toArray(new String[0]);
    if (holder.isEmpty() || !(holder.get().node().at(path) instanceof YamlScalar scalar)) {
      return "";
    }
    int line = objectFinding.location().line() - scalar.line();
    // A location after the scalar's first line refers to a line of a block scalar.
    return line < 1 ? scalar.text().strip() : lineOf(scalar.text(), line);
  }

  private static String lineOf(String text, int number) {
    int start = 0;
    for (int line = 1; line < number && start >= 0; line++) {
      start = text.indexOf('\n', start) + 1;
      start = start == 0 ? -1 : start;
    }
    if (start < 0) {
      return "";
    }
    int end = text.indexOf('\n', start);
    return text.substring(start, end < 0 ? text.length() : end).strip();
  }
}
