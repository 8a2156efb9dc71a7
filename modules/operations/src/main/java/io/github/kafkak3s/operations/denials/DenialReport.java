package io.github.kafkak3s.operations.denials;

import io.github.kafkak3s.compiler.cluster.User;
import io.github.kafkak3s.compiler.spec.IncludeSpec;
import io.github.kafkak3s.compiler.spec.KafkaFile;
import io.github.kafkak3s.compiler.spec.UserSpec;
import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.DeniedRequest;
import io.github.kafkak3s.core.kafka.DeniedRequest.Need;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Lists denied requests per user, with the narrowest edits that would allow them. */
public final class DenialReport {

  private static final Pattern VALID_NAME = Pattern.compile("[A-Za-z0-9._-]{1,249}");
  private static final Pattern RANDOM_SUFFIX =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}.*");
  private static final Pattern PRODUCER_NUMBER = Pattern.compile("(?<=[._-])[0-9]+$");
  private static final Pattern STREAMS_TOPIC = Pattern.compile(".+-.+-(changelog|repartition)");

  private final KafkaFile file;
  private final StateFile state;
  private final Collection<DeniedRequest> requests;
  private final SuggestedEdits edits;
  private final Map<String, Set<String>> actionsByUser = new TreeMap<>();
  private final Map<String, Set<String>> helpByUser = new TreeMap<>();

  /**
   * Analyzes requests.
   *
   * @param state the provisioner's state file that was compiled from {@code file}
   */
  public DenialReport(KafkaFile file, StateFile state, Collection<DeniedRequest> requests) {
    this.file = file;
    this.state = state;
    this.requests = requests;
    this.edits = new SuggestedEdits(file);
    requests.stream()
        .sorted(Comparator.comparing(DeniedRequest::name))
        .filter(request -> !isImplied(request))
        .forEach(this::add);
  }

  /** Returns whether another request about the same topic shows better what the client needs. */
  private boolean isImplied(DeniedRequest request) {
    if (isTopicCreation(request)) {
      return hasRequestForSameTopic(request, Need.READ_OR_WRITE);
    }
    return request.need() == Need.READ_OR_WRITE
        && (hasRequestForSameTopic(request, Need.READ)
            || hasRequestForSameTopic(request, Need.WRITE));
  }

  private boolean hasRequestForSameTopic(DeniedRequest request, Need need) {
    return requests.stream()
        .anyMatch(other -> other.name().equals(request.name())
            && other.user().equals(request.user())
            && other.need() == need);
  }

  private static boolean isTopicCreation(DeniedRequest request) {
    return request.isAboutTopic() && request.operation().equals("CREATE");
  }

  private void add(DeniedRequest request) {
    String pattern = stablePattern(request);
    boolean isUndeclared =
        request.isAboutTopic() && !state.has(StateLine.Kind.TOPIC, request.name());
    actionsByUser
        .computeIfAbsent(request.user(), user -> new TreeSet<>())
        .add(request.withName(pattern.equals("*") ? request.name() : pattern).action()
            + (isUndeclared ? ", which is not declared" : ""));
    Optional<String> obstacle =
        findObstacle(request, pattern).or(() -> findTopicObstacle(request, pattern));
    if (obstacle.isPresent()) {
      help(request, obstacle.get());
      return;
    }
    if (isUndeclared) {
      edits.declareTopic(request.user(), request.name());
      state.lines(StateLine.Kind.TOPIC).stream()
          .map(StateLine::name)
          .filter(topic -> NearestName.differsByOneEdit(request.name(), topic))
          .findFirst()
          .ifPresent(topic -> help(
              request,
              "check that \"%s\" is not a misspelling of \"%s\"".formatted(request.name(), topic)));
    }
    if (!isTopicCreation(request)) {
      grant(request, pattern);
    }
  }

  /** Replaces the part of a name that differs in each run with {@code *}. */
  private static String stablePattern(DeniedRequest request) {
    String pattern = RANDOM_SUFFIX.matcher(request.name()).replaceFirst("*");
    return request.need() == Need.TRANSACTION
        ? PRODUCER_NUMBER.matcher(pattern).replaceFirst("*")
        : pattern;
  }

  /** Returns advice for a request that another permission would not solve, or not narrowly. */
  private Optional<String> findObstacle(DeniedRequest request, String pattern) {
    String user = "users." + request.user();
    if (state
        .find(StateLine.Kind.USER, request.user())
        .filter(line -> !line.isAbsent())
        .isEmpty()) {
      return Optional.of("connect as a declared user, or declare " + user);
    }
    if (request.isExplicit()) {
      return Optional.of(
          "to allow access to \"%s\", remove the entry with \"type: deny\" from %s.acls"
              .formatted(request.name(), user));
    }
    if (pattern.equals("*") || !VALID_NAME.matcher(request.name()).matches()) {
      return Optional.of(
          "give the %s a name that starts with fixed text, and has only letters, digits, '.', '_' and '-'"
              .formatted(request.yamlResource()));
    }
    return Optional.empty();
  }

  private Optional<String> findTopicObstacle(DeniedRequest request, String pattern) {
    if (!request.isAboutTopic()) {
      return Optional.empty();
    }
    String topic = request.name();
    Optional<StateLine> declared = state.find(StateLine.Kind.TOPIC, topic);
    if (declared.isEmpty()) {
      if (STREAMS_TOPIC.matcher(topic).matches()) {
        return Optional.of(
            "for the internal topics of Kafka Streams, set users.%s.streams to the application.id"
                .formatted(request.user()));
      }
      if (topic.startsWith("__") || !pattern.equals(topic)) {
        return Optional.of(
            "\"%s\" cannot be declared. Use a declared topic, or set up the test as the super user"
                .formatted(pattern));
      }
      return Optional.empty();
    }
    if (declared.get().isAbsent()) {
      return Optional.of("\"%s\" has \"state: absent\". Remove that field, or stop using the topic"
          .formatted(topic));
    }
    return switch (request.api()) {
      case "CreateTopics" ->
        Optional.of("\"%s\" is declared, so remove the code that creates it".formatted(topic));
      case "CreatePartitions" ->
        Optional.of(
            "the application wants more partitions of \"%s\". Raise the topic's declared partitions, or lower the number in the code"
                .formatted(topic));
      case "AlterConfigs", "IncrementalAlterConfigs" ->
        Optional.of(
            "declare the settings in the config of \"%s\", because the provisioner reverts other changes"
                .formatted(topic));
      default -> Optional.empty();
    };
  }

  private void grant(DeniedRequest request, String pattern) {
    switch (request.need()) {
      case GROUP -> {
        // A list of groups replaces the default, which is the group with the user's name.
        if (!hasField(request, "groups")
            && hasField(request, "reads")
            && !hasField(request, "streams")
            && !hasField(request, "connect")) {
          addToList(request, Need.GROUP, "read", request.user());
        }
        addToList(request, Need.GROUP, "read", pattern);
      }
      case TRANSACTION, WRITE -> addToList(request, request.need(), "write", pattern);
      case READ -> addToList(request, Need.READ, "read", pattern);
      case READ_OR_WRITE -> grantReadOrWrite(request);
      case OTHER -> grantAcl(request, pattern);
    }
  }

  private void grantReadOrWrite(DeniedRequest request) {
    boolean consumes = hasField(request, "reads")
        || requests.stream()
            .anyMatch(other -> other.user().equals(request.user()) && other.need() == Need.GROUP);
    if (consumes) {
      addToList(request, Need.READ, "read", request.name());
    } else {
      addToList(request, Need.WRITE, "write", request.name());
    }
    help(
        request,
        "Kafka does not log whether \"access\" is for reading or writing. "
            + (consumes
                ? "List a topic under writes if the user produces to it"
                : "List a topic under reads if the user consumes it"));
  }

  private void addToList(DeniedRequest request, Need need, String operation, String pattern) {
    edits.grant(
        request.user(),
        need.fields().get(0),
        pattern,
        new User.Permission(false, operation, request.yamlResource(), pattern, "*"));
  }

  private void grantAcl(DeniedRequest request, String pattern) {
    boolean isCluster = request.yamlResource().equals("cluster");
    // ALTER on the cluster, for example, would let the user grant itself any access.
    if (isCluster && !IncludeSpec.Allow.CLUSTER_OPERATIONS.contains(request.yamlOperation())) {
      help(
          request,
          "%s requests administer the cluster, so send them as the super user"
              .formatted(request.api()));
      return;
    }
    Map<String, Object> acl = new LinkedHashMap<>();
    acl.put("operations", List.of(request.yamlOperation()));
    acl.put("resource", request.yamlResource());
    if (!isCluster) {
      acl.put("name", pattern);
    }
    edits.grant(
        request.user(),
        UserSpec.ACLS.name(),
        acl,
        new User.Permission(false, request.yamlOperation(), request.yamlResource(), pattern, "*"));
  }

  private boolean hasField(DeniedRequest request, String field) {
    return file.tree().at("spec", "users", request.user(), field) != null;
  }

  private void help(DeniedRequest request, String text) {
    helpByUser.computeIfAbsent(request.user(), user -> new LinkedHashSet<>()).add(text);
  }

  /**
   * Returns the report as multi-line text.
   *
   * @param displayPath converts the name of a source file to the path to print
   */
  public String format(UnaryOperator<String> displayPath) {
    List<String> lines = new ArrayList<>();
    actionsByUser.forEach((user, actions) -> {
      lines.add("Kafka did not allow user \"" + user + "\" to:");
      actions.forEach(action -> lines.add("  " + action));
      helpByUser.getOrDefault(user, Set.of()).forEach(help -> lines.add("  help: " + help));
    });
    Map<String, String> fragments = edits.toYaml();
    if (!fragments.isEmpty()) {
      lines.add(
          "If the application needs this access, merge these lines into your files. Each list replaces the current list.");
    }
    fragments.forEach((name, yaml) -> {
      lines.addAll(List.of("", "# " + displayPath.apply(name)));
      lines.addAll(yaml.lines().toList());
    });
    return lines.stream().map(Texts::escapeInvisible).collect(Collectors.joining("\n", "", "\n"));
  }
}
