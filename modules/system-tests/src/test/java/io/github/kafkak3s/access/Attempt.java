package io.github.kafkak3s.access;

import java.util.ArrayList;
import java.util.List;

/** An operation on a resource, with the names that ACLs have in a plan. */
record Attempt(String operation, String resource, String name) {
  /** The topics that exist and have records. */
  static final List<String> TOPICS = List.of("audit", "post.parcels", "post.wages.paid");

  /** The topics that clients try to create and delete. */
  private static final List<String> SCRATCH_TOPICS = List.of("totals-log", "post.wages.new");

  static List<Attempt> all() {
    List<Attempt> attempts = new ArrayList<>();
    add(attempts, List.of("read", "write", "alter", "alter-configs"), "topic", TOPICS);
    add(attempts, List.of("create", "delete"), "topic", SCRATCH_TOPICS);
    add(attempts, List.of("read"), "group", List.of("totals", "post", "post.wages"));
    add(attempts, List.of("write"), "transactional-id", List.of("totals-1", "post.wages.1"));
    add(attempts, List.of("alter"), "cluster", List.of("*"));
    return attempts;
  }

  private static void add(
      List<Attempt> attempts, List<String> operations, String resource, List<String> names) {
    for (String name : names) {
      operations.forEach(operation -> attempts.add(new Attempt(operation, resource, name)));
    }
  }

  @Override
  public String toString() {
    return operation + " " + resource + " " + name;
  }
}
