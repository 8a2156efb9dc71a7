package io.github.kafkak3s.lint.rules.storage;

import io.github.kafkak3s.lint.ImmutableField;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.NetworkVolume;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.LogDirectory;

/**
 * KK6016: reports log directories on a network filesystem. Kafka deletes and renames open files,
 * which such filesystems handle poorly.
 */
public final class NetworkFilesystem implements TemplateRule {

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    for (LogDirectory directory : node.logDirectories()) {
      NetworkVolume.of(reporter.bundle().set(), node, directory)
          .ifPresent(found -> reporter
              .at(
                  found.location(),
                  "the log directory %s is on a network filesystem (%s)"
                      .formatted(directory.path(), found.description()))
              .related(directory.property().keyLocation(), "the log directory")
              .consequence(
                  "a stale file handle takes the log directory offline. The broker exits if it has no other log directory")
              .help(
                  "put the log directory on a block device or a local disk, with a new PVC (docs/replace-a-disk.md)")
              .editsIf(
                  node.workload().object().hasKind("StatefulSet"), ImmutableField.CLAIM_TEMPLATES)
              .movesData()
              .about(directory.path()));
    }
  }
}
