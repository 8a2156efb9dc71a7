package io.github.kafkak3s.lint.rules.storage;

import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.TemplateRule;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import java.util.Optional;

/** KK6017: reports a GC log that can outgrow the size limit of its volume. */
public final class SmallScratchVolume implements TemplateRule {
  private static final String SIZE_LIMIT_FIELD = "sizeLimit";

  @Override
  public void check(KafkaNode node, Reporter reporter) {
    GcLog.of(node).ifPresent(log -> checkGcLogFitsVolume(node, log, reporter));
  }

  private static void checkGcLogFitsVolume(KafkaNode node, GcLog log, Reporter reporter) {
    Optional<Mount> mount = node.container().mountOf(log.directory());
    Optional<YamlMap> volume = mount.flatMap(each -> node.workload().volume(each.volume()));
    boolean isScratch =
        volume.filter(each -> each.byName().containsKey("emptyDir")).isPresent();
    if (mount.isPresent() && !isScratch) {
      return;
    }
    YamlNode size = isScratch ? volume.get().at("emptyDir", SIZE_LIMIT_FIELD) : null;
    boolean isOnDisk = !isScratch || volume.get().textAt("emptyDir", "medium").isEmpty();
    if (isOnDisk && size != null) {
      reportIfLimitTooSmall(node, log, size, SIZE_LIMIT_FIELD, reporter);
    }
    YamlNode limit = node.container().node().at("resources", "limits", "ephemeral-storage");
    if (isOnDisk && limit != null) {
      reportIfLimitTooSmall(node, log, limit, "the ephemeral-storage limit", reporter);
    }
  }

  private static void reportIfLimitTooSmall(
      KafkaNode node, GcLog log, YamlNode limit, String description, Reporter reporter) {
    Optional<Quantity> quantity = Quantity.parse(limit.textAt());
    if (quantity.filter(each -> each.mebibytes() < log.maxSizeMebibytes()).isPresent()) {
      // Divide the limit among the current file and four rotated files.
      long size = Math.min(16, quantity.get().mebibytes() / 5);
      reporter
          .at(
              limit.location(),
              "%s is %s, but the JVM's GC log in %s grows to %s MiB"
                  .formatted(description, limit.textAt(), log.directory(), log.maxSizeMebibytes()))
          .consequence("after some weeks, the log exceeds the limit, and the kubelet evicts the pod"
              + (node.workload().replicas() > 1 ? ". The other pods follow soon after" : ""))
          .help((size == 0
                  ? ""
                  : "set KAFKA_GC_LOG_OPTS: -Xlog:gc*:file=%s/gc.log:time,tags:filecount=4,filesize=%sM, or "
                      .formatted(log.directory(), size))
              + "raise the limit to " + (log.maxSizeMebibytes() + 128) + "Mi");
    }
  }
}
