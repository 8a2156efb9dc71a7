package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.core.kafka.KafkaRelease;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The jars needed to run a Kafka release locally.
 *
 * @param release the Kafka release
 * @param jars Kafka's jars and their dependencies, including a logging binding, in class path order
 * @param childClasses the jar or directory with the classes of {@code local.child}
 * @param archives the directory that stores CDS archives between runs; empty to disable them
 */
public record KafkaJars(
    KafkaRelease release, List<Path> jars, Path childClasses, Optional<Path> archives) {
  public List<Path> classPath() {
    List<Path> all = new ArrayList<>(jars);
    all.add(childClasses);
    return List.copyOf(all);
  }
}
