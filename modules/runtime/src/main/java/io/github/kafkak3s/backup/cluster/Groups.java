package io.github.kafkak3s.backup.cluster;

import io.github.kafkak3s.backup.repository.TopicToRestore;
import java.lang.reflect.InvocationTargetException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnknownMemberIdException;

/**
 * Reads and writes the offsets of consumer groups and streams groups. Both types store offsets in
 * the same way, but only {@code Admin.listGroups} of Kafka 4 lists streams groups.
 */
public final class Groups {
  private final Admin admin;

  public Groups(Admin admin) {
    this.admin = admin;
  }

  /** Returns the committed offsets by group. */
  public Map<String, Map<TopicPartition, OffsetAndMetadata>> fetchOffsets()
      throws ExecutionException, InterruptedException {
    Set<String> names = new TreeSet<>(statesOfType("STREAMS").keySet());
    admin.listConsumerGroups().all().get().forEach(group -> names.add(group.groupId()));
    Map<String, ListConsumerGroupOffsetsSpec> request = new HashMap<>();
    names.forEach(name -> request.put(name, new ListConsumerGroupOffsetsSpec()));
    return request.isEmpty()
        ? Map.of()
        : admin.listConsumerGroupOffsets(request).all().get();
  }

  /** Returns the share groups, whose positions cannot be saved. */
  public Set<String> shareGroups() throws ExecutionException, InterruptedException {
    return statesOfType("SHARE").keySet();
  }

  /** Returns those of the given groups that have members. */
  public Set<String> findActive(Set<String> groups)
      throws ExecutionException, InterruptedException {
    Set<String> active = new TreeSet<>();
    if (groups.isEmpty()) {
      return active;
    }
    statesOfType("STREAMS").forEach((group, state) -> {
      if (groups.contains(group) && !state.equals("EMPTY") && !state.equals("DEAD")) {
        active.add(group);
      }
    });
    for (var group : admin.describeConsumerGroups(groups).describedGroups().entrySet()) {
      try {
        if (!group.getValue().get().members().isEmpty()) {
          active.add(group.getKey());
        }
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof GroupIdNotFoundException)) {
          throw e;
        }
      }
    }
    return active;
  }

  /** Commits offsets, and returns the groups that rejected them because they have members. */
  public Set<String> commit(Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets)
      throws ExecutionException, InterruptedException {
    Map<String, KafkaFuture<Void>> results = new TreeMap<>();
    offsets.forEach((group, each) ->
        results.put(group, admin.alterConsumerGroupOffsets(group, each).all()));
    Set<String> active = new TreeSet<>();
    for (Map.Entry<String, KafkaFuture<Void>> result : results.entrySet()) {
      try {
        result.getValue().get();
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof UnknownMemberIdException)) {
          throw e;
        }
        active.add(result.getKey());
      }
    }
    return active;
  }

  /**
   * Moves the groups of a topic back to their offsets in the backup, or to its start if they had
   * none. Returns the groups that rejected this because they have members.
   */
  public Set<String> rewind(TopicToRestore topic) throws ExecutionException, InterruptedException {
    Map<String, Map<TopicPartition, OffsetAndMetadata>> offsets = new TreeMap<>();
    fetchOffsets()
        .forEach((group, committed) -> committed.forEach((partition, current) -> {
          if (current == null || !partition.topic().equals(topic.name())) {
            return;
          }
          OffsetAndMetadata saved = topic
              .groupOffsets(partition)
              .getOrDefault(group, new OffsetAndMetadata(topic.startOffset(partition)));
          if (saved.offset() < current.offset()) {
            offsets.computeIfAbsent(group, key -> new HashMap<>()).put(partition, saved);
          }
        }));
    return commit(offsets);
  }

  /**
   * Returns the state of each group of a {@code GroupType}. Uses reflection, because this program
   * is compiled against Kafka 3.9, which has only consumer groups.
   */
  private Map<String, String> statesOfType(String type)
      throws ExecutionException, InterruptedException {
    Map<String, String> states = new TreeMap<>();
    try {
      Object result = Admin.class.getMethod("listGroups").invoke(admin);
      for (Object group : (Collection<?>) ((KafkaFuture<?>) call(result, "all")).get()) {
        if (constantName(call(group, "type")).equals(type)) {
          states.put((String) call(group, "groupId"), constantName(call(group, "groupState")));
        }
      }
    } catch (NoSuchMethodException olderClient) {
      return Map.of();
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new ExecutionException(e);
    }
    return states;
  }

  private static Object call(Object target, String method)
      throws IllegalAccessException, InvocationTargetException {
    try {
      return target.getClass().getMethod(method).invoke(target);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException("This Kafka release lists groups in an unknown way.", e);
    }
  }

  private static String constantName(Object optionalEnum) {
    return ((Optional<?>) optionalEnum).map(each -> ((Enum<?>) each).name()).orElse("");
  }
}
