package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.core.diagnostics.Checksum;
import io.github.kafkak3s.core.kafka.RetentionLimit;
import io.github.kafkak3s.core.kafka.TopicRetention;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The retention settings in a committed bundle, from which the next bundle's requests follow.
 *
 * @param defaults the brokers' defaults
 * @param configs the config of each declared topic; two configs if its line has a merge conflict
 * @param requests the requests of earlier commits, by topic
 */
public record CommittedRetention(
    TopicRetention defaults,
    Map<String, List<Map<String, String>>> configs,
    Map<String, Set<RetentionRequest>> requests) {
  /** The retention of a cluster that has no committed bundle. */
  public static final CommittedRetention NONE =
      new CommittedRetention(TopicRetention.KAFKA_DEFAULTS, Map.of(), Map.of());

  private static final int ID_LENGTH = 12;

  /**
   * Returns a topic's requests in the next bundle. Earlier requests are carried forward, because
   * their commits may never have been deployed. An unchanged topic gets no new request.
   */
  public List<RetentionRequest> requestsFor(Topic topic, TopicRetention nextDefaults) {
    if (topic.isAbsent()) {
      return List.of();
    }
    List<RetentionRequest> all = new ArrayList<>(requests.getOrDefault(topic.name(), Set.of()));
    List<Map<String, String>> sides = configs.getOrDefault(topic.name(), List.of());
    for (Map<String, String> config : sides) {
      if (config.equals(topic.config())) {
        continue;
      }
      for (RetentionLimit limit : RetentionLimit.values()) {
        // The brokers may restart with higher defaults before the provisioner changes the topic.
        long before = Math.max(
            defaults.with(config).amount(limit), nextDefaults.with(config).amount(limit));
        long after = nextDefaults.with(topic.config()).amount(limit);
        // A removed override is a request even if the default keeps as much, because a later commit
        // may lower the default before the removal is deployed.
        boolean removesOverride =
            config.containsKey(limit.property()) && !topic.config().containsKey(limit.property());
        // In a merge conflict, the side that made the change has brought its own request. A second
        // request would repeat a reduction that may already be deployed.
        boolean isRequested = sides.contains(topic.config())
            && all.stream().anyMatch(earlier -> earlier.covers(limit, before));
        if ((after < before || removesOverride) && !isRequested) {
          RetentionRequest request = new RetentionRequest(
              limit,
              before,
              newId(topic.name() + " " + limit.token() + " " + before + " " + after, all));
          all.removeIf(earlier -> request.covers(earlier.limit(), earlier.replacedAmount()));
          all.add(request);
        }
      }
    }
    return all;
  }

  /** Derives an id from the earlier ids too, so that repeating a change is a new request. */
  private static String newId(String change, List<RetentionRequest> earlier) {
    Checksum checksum = new Checksum().add(change);
    earlier.forEach(request -> checksum.add(request.id()));
    return checksum.toHexAndReset().substring(0, ID_LENGTH);
  }
}
