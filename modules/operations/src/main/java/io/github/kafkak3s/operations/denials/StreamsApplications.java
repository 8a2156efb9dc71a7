package io.github.kafkak3s.operations.denials;

import io.github.kafkak3s.compiler.spec.TestFile;
import io.github.kafkak3s.compiler.spec.UserSpec;
import io.github.kafkak3s.core.kafka.DeniedRequest;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds Kafka Streams applications among denied requests. An {@code application.id} is both a
 * consumer group and the prefix of the internal topics.
 */
record StreamsApplications(TestFile tests, StateFile state, Set<DeniedRequest> denials) {
  /** The subscription topics belong to foreign-key joins. */
  private static final Pattern INTERNAL_TOPIC = Pattern.compile(
      ".+-.+-(changelog|repartition|(?i:subscription-(registration|response))(-[0-9]+)?-topic)");

  boolean isAboutInternalTopic(DeniedRequest request) {
    return request.isAboutTopic()
        && !state.has(StateLine.Kind.TOPIC, request.name())
        && INTERNAL_TOPIC.matcher(request.name()).matches();
  }

  /** Returns the id of the user's application that owns the requested internal topic. */
  Optional<String> findOwner(DeniedRequest request) {
    if (!isAboutInternalTopic(request)) {
      return Optional.empty();
    }
    return groupsOf(request.user()).stream()
        .filter(group -> request.name().startsWith(group + "-"))
        .max(Comparator.comparing(String::length));
  }

  /**
   * Returns a value for the user's {@code streams} field, unless kafka.yaml already sets the field.
   */
  Optional<String> suggestId(String user) {
    if (tests
        .findProductionUser(user)
        .filter(spec -> spec.find(UserSpec.STREAMS).isEmpty())
        .isEmpty()) {
      return Optional.empty();
    }
    return denials.stream()
        .filter(request -> request.user().equals(user) && !request.isExplicit())
        .flatMap(request -> findOwner(request).stream())
        .filter(id -> !GeneratedNames.isGenerated(id))
        .min(Comparator.naturalOrder());
  }

  /** Returns the groups that the user has been denied, or may already join. */
  private Set<String> groupsOf(String user) {
    Set<String> groups = new HashSet<>();
    denials.stream()
        .filter(
            request -> request.user().equals(user) && request.need() == DeniedRequest.Need.GROUP)
        .forEach(request -> groups.add(request.name()));
    String field = UserSpec.GROUPS.name();
    tests.spec().scalarsAt("users", user, field).forEach(group -> groups.add(group.text()));
    tests
        .cluster()
        .tree()
        .scalarsAt("spec", "users", user, field)
        .forEach(group -> groups.add(group.text()));
    if (tests.findProductionUser(user).filter(UserSpec::hasDefaultGroup).isPresent()) {
      groups.add(user);
    }
    return groups;
  }
}
