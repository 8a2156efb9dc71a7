package io.github.kafkak3s.provision.topics;

import io.github.kafkak3s.program.admin.BrokerChannel;
import io.github.kafkak3s.program.admin.DynamicConfigs;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;

/** Reads the config overrides of topics from one broker. */
final class OverrideQuery {
  private static final short API_VERSION = 4;

  private OverrideQuery() {}

  /**
   * Returns the overrides of the given topics, omitting topics that the broker does not know. Sends
   * a request even for an empty list, to test the connection.
   */
  static Map<String, Map<String, String>> fetch(BrokerChannel broker, List<String> topics)
      throws IOException, InterruptedException {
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
