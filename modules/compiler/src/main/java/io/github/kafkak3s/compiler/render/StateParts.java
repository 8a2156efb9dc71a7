package io.github.kafkak3s.compiler.render;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.kafkak3s.core.diagnostics.Checksum;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Splits the desired state into parts that each fit into a ConfigMap. The parts must be small,
 * because {@code kubectl apply} and Argo CD copy each object into an annotation, and annotations
 * are limited to 256 KiB.
 *
 * <p>The ConfigMaps are updated one by one, and a mix of two commits could lack a user or an ACL.
 * All parts therefore end with the same {@code part} lines, which have the checksums of the whole
 * state.
 */
public final class StateParts {
  public static final int MAX_PART_LENGTH = 200_000;

  /** Leaves room for an uneven distribution, and for the comments and checksums in every part. */
  private static final int AVERAGE_PART_LENGTH = 150_000;

  private StateParts() {}

  public static List<String> split(String state) {
    if (state.length() <= MAX_PART_LENGTH) {
      return List.of(state);
    }
    return withChecksums(splitByHash(state, StateParts::keyOf), state);
  }

  /** Appends the checksums of the whole state to each part. */
  public static List<String> withChecksums(List<String> parts, String state) {
    String checksums = NameSections.checksumsOf(List.of(state))
        .lines()
        .map(line -> NameSections.isMarker(line) ? line : "part " + line + " " + parts.size())
        .collect(Collectors.joining("\n", "", "\n"));
    return parts.stream().map(part -> part + checksums).toList();
  }

  /**
   * Splits so that an edit moves no other line to another part, unless the number of parts changes.
   *
   * @param keyOf returns equal keys for lines that belong together, and empty for the first part
   */
  static List<String> splitByHash(String state, Function<String, Optional<String>> keyOf) {
    List<StringBuilder> parts = Stream.generate(StringBuilder::new)
        .limit(state.length() / AVERAGE_PART_LENGTH + 1L)
        .toList();
    for (String line : state.split("(?<=\n)")) {
      if (NameSections.isMarker(line)) {
        parts.forEach(part -> part.append(line));
      } else {
        int hash = keyOf.apply(line).map(StateParts::hashOf).orElse(0);
        parts.get(Math.floorMod(hash, parts.size())).append(line);
      }
    }
    return parts.stream().map(StringBuilder::toString).toList();
  }

  /**
   * Keeps a topic's lines together, and the cluster's lines in the first part. One user's ACLs can
   * fill several parts.
   */
  private static Optional<String> keyOf(String line) {
    Matcher entry = ProvisionState.TOPIC_OR_USER_LINE.matcher(line);
    if (!entry.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        line.startsWith("allow ") || line.startsWith("deny ") ? line : entry.group(1));
  }

  private static int hashOf(String key) {
    return ByteBuffer.wrap(Checksum.of(key.getBytes(UTF_8))).getInt();
  }
}
