package io.github.kafkak3s.operations.status.model;

import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.operations.status.text.Timestamps;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * A Kubernetes event. Kubernetes keeps events for one hour.
 *
 * @param involvedUid the UID of the involved object
 * @param time when the event last occurred, or {@link Instant#MIN} if unknown
 */
public record Event(String involvedUid, String reason, String message, Instant time) {
  public static Event of(YamlMap node) {
    Instant time = Stream.of(
            "series.lastObservedTime", "lastTimestamp", "eventTime", "metadata.creationTimestamp")
        .flatMap(path -> Timestamps.parse(node.textAt(path.split("\\."))).stream())
        .findFirst()
        .orElse(Instant.MIN);
    return new Event(
        node.textAt("involvedObject", "uid"), node.textAt("reason"), node.textAt("message"), time);
  }
}
