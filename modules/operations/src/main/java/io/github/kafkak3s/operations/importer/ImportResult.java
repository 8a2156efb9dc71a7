package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.operations.importer.comparison.Difference;
import io.github.kafkak3s.operations.importer.comparison.Harm;
import java.util.List;

/**
 * An imported kafka.yaml.
 *
 * @param differences the differences from the old cluster
 * @param isCompared whether the file compiles, so that it could be compared with the old cluster
 */
public record ImportResult(String kafkaYaml, List<Difference> differences, boolean isCompared) {
  /** Returns the differences that give a client more access than it had. */
  public List<Difference> addedAccess() {
    return differences.stream()
        .filter(difference -> difference.harm() == Harm.MORE_ACCESS)
        .toList();
  }
}
