package io.github.kafkak3s.brokers.local;

import io.github.kafkak3s.core.diagnostics.Resources;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The logging configuration used when the bundle does not include its own.
 *
 * @param file the configuration file
 * @param log4j2 whether the file is for Log4j 2 rather than Log4j 1
 */
record DefaultLogging(Path file, boolean log4j2) {
  /** Writes the default logging configuration for a Kafka release into a directory. */
  static DefaultLogging writeConfig(KafkaRelease release, Path directory) throws IOException {
    String name = release.isAtLeast(Threshold.LOG4J2) ? "log4j2.properties" : "log4j.properties";
    Path file =
        Files.write(directory.resolve(name), Resources.readBytes(DefaultLogging.class, name));
    return new DefaultLogging(file, release.isAtLeast(Threshold.LOG4J2));
  }

  String jvmOption() {
    return log4j2
        ? "-Dlog4j2.configurationFile=" + log4j2Location(file)
        : "-Dlog4j.configuration=" + file.toUri();
  }

  /** Formats the path of a configuration file for Log4j 2, which splits its option at commas. */
  static String log4j2Location(Path file) {
    return file.toString().contains(",")
        ? file.toUri().toString().replace(",", "%2C")
        : file.toString();
  }
}
