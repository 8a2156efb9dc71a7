package io.github.kafkak3s.program.admin;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;

/** Reads the config of topics as one broker sees it. */
public final class TopicConfigQuery {
  private static final short API_VERSION = 4;

  private TopicConfigQuery() {}

  /**
   * Returns the overrides of the given topics, omitting topics that the broker does not know. Sends
   * a request even for an empty list, to test the connection.
   */
  public static Map<String, Map<String, String>> fetchOverrides(
      BrokerChannel broker, List<String> topics) throws IOException, InterruptedException {
    Map<String, Map<String, String>> overrides = new HashMap<>();
    int start = 0;
    do {
      int end = Math.min(topics.size(), start + DynamicConfigs.RESOURCES_PER_REQUEST);
      for (DescribeConfigsResult result : describe(broker, topics.subList(start, end))) {
        Errors error = Errors.forCode(result.errorCode());
        if (error == Errors.NONE) {
          overrides.put(result.resourceName(), overridesIn(result));
        } else if (error != Errors.UNKNOWN_TOPIC_OR_PARTITION) {
          throw new IOException(error.message());
        }
      }
      start = end;
    } while (start < topics.size());
    return overrides;
  }

  /** Returns a topic's config with its inherited values, or an empty map for an unknown topic. */
  public static Map<String, String> fetchEffectiveConfig(BrokerChannel broker, String topic)
      throws IOException, InterruptedException {
    Map<String, String> config = new HashMap<>();
    describe(broker, List.of(topic))
        .get(0)
        .configs()
        .forEach(each -> config.put(each.name(), each.value()));
    return config;
  }

  /** Returns whether an effective config makes the broker sync before it acknowledges. */
  public static boolean syncsEveryAppend(Map<String, String> config) {
    return "1".equals(config.get(TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG));
  }

  private static Map<String, String> overridesIn(DescribeConfigsResult result) {
    return result.configs().stream()
        .filter(entry ->
            entry.configSource() == ConfigSource.TOPIC_CONFIG.id() && entry.value() != null)
        .collect(Collectors.toUnmodifiableMap(entry -> entry.name(), entry -> entry.value()));
  }

  private static List<DescribeConfigsResult> describe(BrokerChannel broker, List<String> topics)
      throws IOException, InterruptedException {
    DescribeConfigsRequestData data = new DescribeConfigsRequestData();
    for (String topic : topics) {
      data.resources()
          .add(new DescribeConfigsResource()
              .setResourceType(ConfigResource.Type.TOPIC.id())
              .setResourceName(topic)
              .setConfigurationKeys(null));
    }
    DescribeConfigsRequest request = new DescribeConfigsRequest(data, API_VERSION);
    return ((DescribeConfigsResponse) broker.send(request)).data().results();
  }
}
