package io.github.kafkak3s.brokers.local.child;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/**
 * Logs the topics that clients request and create, which Kafka does not log. As a policy, it
 * accepts every topic.
 */
public final class TopicObserver implements CreateTopicPolicy {
  /**
   * Starts a line with the URL-encoded name of a topic that a client may access and has looked up.
   */
  public static final String REQUESTED = "kafka-k3s: requested topic ";

  /**
   * Starts a line with a topic's name, partition count and URL-encoded {@code key=value} settings.
   */
  public static final String CREATED = "kafka-k3s: created topic ";

  static void logIfTopicLookup(AuthorizableRequestContext request, Action action) {
    // Kafka clears logIfDenied when it filters a list of all topics.
    if (request.requestType() == ApiKeys.METADATA.id
        && action.resourcePattern().resourceType() == ResourceType.TOPIC
        && action.logIfDenied()) {
      System.out.println(REQUESTED + encode(action.resourcePattern().name()));
    }
  }

  @Override
  public void validate(RequestMetadata topic) {
    int partitions = Objects.requireNonNullElseGet(
        topic.numPartitions(), () -> topic.replicasAssignments().size());
    StringBuilder line = new StringBuilder(CREATED + topic.topic() + " " + partitions);
    topic.configs().forEach((key, value) -> line.append(' ').append(encode(key + "=" + value)));
    System.out.println(line);
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  @Override
  public void configure(Map<String, ?> config) {}

  @Override
  public void close() {}
}
