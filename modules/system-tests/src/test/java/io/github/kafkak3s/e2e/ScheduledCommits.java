package io.github.kafkak3s.e2e;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.faults.history.Event.Disturbance;
import io.github.kafkak3s.faults.history.Event.RestartsAllowed;
import io.github.kafkak3s.faults.history.HistoryFile;
import io.github.kafkak3s.faults.history.WorkloadTopic;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Makes the commits of a schedule, and publishes them to Flux without waiting for a rollout. */
final class ScheduledCommits {
  private final FaultSite site;
  private final HistoryFile history;
  private final String prefix;
  private int count;
  private boolean lastCommitRestartsKafka;
  private boolean hasUnpublishedCommit;
  private Optional<String> publishedRevision = Optional.empty();

  ScheduledCommits(FaultSite site, HistoryFile history, String prefix) {
    this.site = site;
    this.history = history;
    this.prefix = prefix;
  }

  /** Commits a kind of change, and returns the output of the command that made it. */
  String commit(String kind, String... optionsOfGenerate) {
    count++;
    String output = change(kind, optionsOfGenerate);
    site.project().commit();
    if (!kind.equals("revert")) {
      lastCommitRestartsKafka =
          List.of("rolling-update", "upgrade", "restarting-edits").contains(kind);
    }
    long now = System.currentTimeMillis();
    history.append(new Disturbance(now, now, "commit " + kind, false));
    if (lastCommitRestartsKafka) {
      Lab.ALL_NODES.forEach(node -> history.append(new RestartsAllowed(now, node, 1)));
    }
    hasUnpublishedCommit = true;
    publish();
    return output;
  }

  private String change(String kind, String... optionsOfGenerate) {
    TestProject project = site.project();
    switch (kind) {
      case "revert" -> {
        assertTrue(count > 1, "The schedule has no commit to revert");
        return site.sh("git revert --no-commit HEAD");
      }
      case "upgrade" -> {
        site.retire();
        return project.mvn("upgrade", "-Dkafka-k3s.restartKafka");
      }
      case "rolling-update" -> {
        project.write(
            "kafka.yaml", project.read("kafka.yaml").replaceFirst("(?m)^  restart: .*\n", ""));
        project.addSpecFields("restart: " + prefix + count);
      }
      case "new-topic" ->
        project.replaceInKafkaYaml(
            "\n  topics:\n",
            "\n  topics:\n    %snew%s: {partitions: %s, config: {retention.bytes: 100Mi}}\n"
                .formatted(prefix, count, WorkloadTopic.PARTITIONS));
      // The step has edited kafka.yaml, and the schedule can revert that.
      case "advice" -> {}
      default -> site.retire();
    }
    return project.mvn("generate", optionsOfGenerate);
  }

  /** Publishes the latest commit if the API server responds. Flux skips the commits in between. */
  void publish() {
    if (hasUnpublishedCommit && site.project().sh("kubectl get --raw /readyz").status() == 0) {
      publishedRevision = Optional.of(site.cluster().flux().orElseThrow().publishHead());
      hasUnpublishedCommit = false;
    }
  }

  void awaitApplied() {
    Wait.until("the latest commit is published", () -> {
      publish();
      return !hasUnpublishedCommit;
    });
    publishedRevision.ifPresent(site.cluster().flux().orElseThrow()::awaitApplied);
  }

  /** Returns the partitions that this run's commits have added and not reverted. */
  List<String> declaredPartitions() {
    return Pattern.compile(Pattern.quote(prefix) + "(new[0-9]+):")
        .matcher(site.project().read("kafka.yaml"))
        .results()
        .flatMap(topic -> WorkloadTopic.partitionsOf(topic.group(1)).stream())
        .toList();
  }
}
