package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.core.kafka.RetentionLimit;
import io.github.kafkak3s.core.kafka.TopicRetention;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A commit's request to lower one of a topic's limits. The provisioner carries it out only once.
 *
 * @param replacedAmount the largest live amount that the provisioner may lower
 * @param id identifies the request in the cluster's list of completed requests
 * @param isGuarded whether the line has the token {@link StateLine#GUARDED}
 */
public record RetentionRequest(
    RetentionLimit limit, long replacedAmount, String id, boolean isGuarded) {
  /** Returns the requests in a state file by topic, in file order. */
  public static Map<String, Set<RetentionRequest>> byTopic(StateFile state) {
    Map<String, Set<RetentionRequest>> requests = new HashMap<>();
    for (StateLine line : state.lines(StateLine.Kind.REPLACES)) {
      requests.computeIfAbsent(line.name(), topic -> new LinkedHashSet<>()).addAll(in(line));
    }
    return requests;
  }

  /** Returns the requests in a {@code replaces} line, or none if the line is invalid. */
  public static List<RetentionRequest> in(StateLine line) {
    List<RetentionRequest> requests = new ArrayList<>();
    Map<String, String> settings = line.settings();
    for (RetentionLimit limit : RetentionLimit.values()) {
      String amount = settings.getOrDefault(limit.token(), "");
      if (amount.matches("-1|[0-9]+") && settings.containsKey("id")) {
        requests.add(new RetentionRequest(
            limit, TopicRetention.parseAmount(amount), settings.get("id"), line.isGuarded()));
      }
    }
    return requests;
  }

  /** Returns whether this request allows lowering a limit from the given amount. */
  public boolean covers(RetentionLimit lowered, long amount) {
    return limit == lowered && amount <= replacedAmount;
  }

  /** Returns the request's line in the state file, without a line break. */
  public String toLine(String topic) {
    return "replaces " + topic + " " + limit.token() + "="
        + TopicRetention.formatAmount(replacedAmount) + " id=" + id
        + (isGuarded ? " " + StateLine.GUARDED : "");
  }
}
