package io.github.kafkak3s.compiler.cluster;

import io.github.kafkak3s.core.kafka.Acl;
import java.util.ArrayList;
import java.util.List;

/**
 * The ACLs that Kafka Streams and Kafka Connect need internally, including for exactly-once
 * processing, and those of MirrorMaker 2, which runs on Connect. Application topics are not
 * covered. Read, write and delete imply describe.
 */
public final class StreamsAndConnectAcls {
  private static final String TOPIC = "topic";
  private static final String GROUP = "group";
  private static final String TRANSACTIONAL_ID = "transactional-id";

  private StreamsAndConnectAcls() {}

  /**
   * Returns the ACLs of a Kafka Streams application, which creates its changelog and repartition
   * topics and deletes processed records.
   */
  public static List<Acl> ofStreams(String applicationId) {
    String own = applicationId + "-*";
    return List.of(
        Acl.allow("create", TOPIC, own),
        Acl.allow("read", TOPIC, own),
        Acl.allow("write", TOPIC, own),
        Acl.allow("delete", TOPIC, own),
        Acl.allow("read", GROUP, applicationId),
        Acl.allow("write", TRANSACTIONAL_ID, own));
  }

  /**
   * Returns the ACLs of Kafka Connect workers (see "ACL requirements" in the Kafka Connect
   * documentation).
   */
  static List<Acl> ofConnect(String groupId) {
    List<Acl> permissions = new ArrayList<>();
    for (String topic : connectTopics(groupId)) {
      permissions.add(Acl.allow("create", TOPIC, topic));
      permissions.add(Acl.allow("read", TOPIC, topic));
      permissions.add(Acl.allow("write", TOPIC, topic));
    }
    permissions.add(Acl.allow("read", GROUP, groupId));
    // Use a prefix pattern, because each sink connector has its own consumer group.
    permissions.add(Acl.allow("read", GROUP, "connect-*"));
    permissions.add(Acl.allow("write", TRANSACTIONAL_ID, "connect-cluster-" + groupId));
    permissions.add(Acl.allow("write", TRANSACTIONAL_ID, groupId + "-*"));
    return permissions;
  }

  /**
   * Returns the ACLs that a dedicated MirrorMaker 2 needs in its target cluster, assuming that it
   * stores its offset syncs there.
   *
   * @param source the alias of the source cluster
   * @param topics the mirrored topics; MirrorMaker needs read access to them in order to commit
   *     consumer group offsets
   */
  static List<Acl> ofMirrorMaker(String source, List<String> topics) {
    List<String> internal = new ArrayList<>();
    for (String purpose : List.of("configs", "offsets", "status", "offset-syncs")) {
      internal.add("mm2-" + purpose + "." + source + ".internal");
    }
    internal.add(source + ".checkpoints.internal");
    List<Acl> permissions = new ArrayList<>();
    for (String topic : internal) {
      for (String operation : List.of("create", "read", "write", "describe-configs")) {
        permissions.add(Acl.allow(operation, TOPIC, topic));
      }
    }
    permissions.add(Acl.allow("read", GROUP, source + "-mm2"));
    topics.forEach(topic -> permissions.add(Acl.allow("read", TOPIC, topic)));
    return permissions;
  }

  static List<String> connectTopics(String groupId) {
    return List.of(groupId + "-configs", groupId + "-offsets", groupId + "-status");
  }
}
