package io.github.kafkak3s.sequences;

import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The end of a backup or restore Job.
 *
 * @param report the fields of the report on the broker's disk; empty if this run wrote no report
 */
record JobResult(int exitCode, Properties report) {
  static final JobResult NOT_RUN = new JobResult(0, new Properties());

  boolean hasSucceeded() {
    return exitCode == 0;
  }

  String field(String name) {
    return report.getProperty(name, "");
  }

  /** Returns the topics that have one of the given outcomes in the table of a restore. */
  Set<String> topicsWithOutcome(String... outcomes) {
    return report.stringPropertyNames().stream()
        .filter(key -> key.endsWith("/outcome") && List.of(outcomes).contains(field(key)))
        .map(key -> key.split("/", -1)[1])
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
