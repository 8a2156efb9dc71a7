package io.github.kafkak3s.operations.denials;

import io.github.kafkak3s.compiler.cluster.StreamsAndConnectAcls;
import io.github.kafkak3s.compiler.spec.IncludeSpec;
import io.github.kafkak3s.compiler.spec.TestFile;
import io.github.kafkak3s.compiler.spec.UserSpec;
import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.core.kafka.ClientActivity;
import io.github.kafkak3s.core.kafka.DeniedRequest;
import io.github.kafkak3s.core.kafka.DeniedRequest.Need;
import io.github.kafkak3s.manifests.provisioner.StateFile;
import io.github.kafkak3s.manifests.provisioner.StateLine;
import java.util.ArrayList;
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
import java.util.stream.Stream;

/**
 * Lists denied requests per user, and missing topics, with the narrowest edits that would help. It
 * suggests only access that a client has requested.
 */
public final class DenialReport {

  private static final Pattern VALID_NAME = Pattern.compile("[A-Za-z0-9._-]{1,249}");

  private static final Pattern PRODUCER_NUMBER = Pattern.compile("(?<=[._-])[0-9]+$");

  private static final String PERMISSIVE_HELP =
      "To see the exact access in one run, repeat it with -Dkafka-k3s.local.permissive. The local brokers then report these requests without rejecting them.";

  private static final String INCOMPLETE_HELP =
      "If a test failed, the application may have stopped early, and this report may be incomplete. In that case, repeat the permissive run after your edits.";

  private final TestFile tests;
  private final ClientActivity activity;
  private final boolean isPermissive;
  private final StateFile state;

  private final SuggestedEdits edits;
  private final StreamsApplications streams;
  private final Map<String, Set<String>> actionsByUser = new TreeMap<>();
  private final Map<String, Set<String>> helpByUser = new TreeMap<>();
  private final List<String> missingTopicLines = new ArrayList<>();

  /**
   * Analyzes requests.
   *
   * @param state the provisioner's state file of the local brokers
   * @param isPermissive whether the clients could proceed after each denial
   */
  public DenialReport(
      TestFile tests, StateFile state, ClientActivity activity, boolean isPermissive) {
    this.tests = tests;
    this.state = state;
    this.activity = activity;
    this.isPermissive = isPermissive;
    this.edits = new SuggestedEdits(tests);
    this.streams = new StreamsApplications(tests, state, activity.denials());
    List<DeniedRequest> requests = activity.denials().stream()
        .sorted(Comparator.comparing(DeniedRequest::name).thenComparing(DeniedRequest::operation))
        .filter(request -> !isImplied(request))
        .toList();
    List<DeniedRequest> blocked = requests.stream().filter(this::waitsForTopic).toList();
    if (!blocked.isEmpty()) {
      // The other requests are incomplete, and could make the application's output look like a
      // topic that only tests use.
      blocked.forEach(this::addMissingInput);
      return;
    }
    requests.forEach(this::add);
    activity.missingTopics().stream()
        .sorted()
        .filter(topic -> requestsAbout(topic).findAny().isEmpty())
        .forEach(this::addMissingTopic);
  }

  /**
   * Returns whether a client got no further than looking up an undeclared topic in a permissive
   * run. The consumers of Kafka Streams, for example, turn automatic topic creation off.
   */
  private boolean waitsForTopic(DeniedRequest request) {
    return isPermissive
        && request.isAboutTopic()
        && request.isLookup()
        && tests.findProductionUser(request.user()).isPresent()
        && !state.has(StateLine.Kind.TOPIC, request.name())
        && !streams.isAboutInternalTopic(request)
        && !hasRandomTopicName(request)
        && findObstacle(request, request.name())
            .or(() -> findTopicObstacle(request))
            .isEmpty()
        && requestsAbout(request.name())
            .filter(other -> other.user().equals(request.user()))
            .allMatch(DeniedRequest::isLookup);
  }

  private void addMissingInput(DeniedRequest request) {
    actionsByUser
        .computeIfAbsent(request.user(), user -> new TreeSet<>())
        .add(describe(request) + ", which is not declared");
    help(
        request,
        "the client went no further, as Kafka Streams does if an input topic is missing. Declare the topic, and repeat the permissive run to see the permissions");
    declareTopic(request);
  }

  /** Returns whether another request shows better what the client needs. */
  private boolean isImplied(DeniedRequest request) {
    Stream<DeniedRequest> others = activity.denials().stream()
        .filter(other -> other.user().equals(request.user())
            && other.resourceType().equals(request.resourceType())
            && !other.isAboutAnyTopic());
    if (request.isAboutAnyTopic()) {
      return others.anyMatch(other -> other.need() == Need.WRITE);
    }
    Stream<String> operations =
        others.filter(other -> other.name().equals(request.name())).map(DeniedRequest::operation);
    if (isTopicCreation(request) && isCreatedAutomatically(request.name())) {
      return operations.anyMatch(operation -> !operation.equals("CREATE"));
    }
    return request.operation().equals("DESCRIBE")
        && !request.isExplicit()
        && operations.anyMatch(Set.of("READ", "WRITE")::contains);
  }

  private Stream<DeniedRequest> requestsAbout(String topic) {
    return activity.denials().stream()
        .filter(request -> request.isAboutTopic() && request.name().equals(topic));
  }

  private static boolean isTopicCreation(DeniedRequest request) {
    return request.isAboutTopic() && request.operation().equals("CREATE");
  }

  private boolean isCreatedAutomatically(String topic) {
    return requestsAbout(topic)
        .anyMatch(request -> isTopicCreation(request) && request.api().equals("Metadata"));
  }

  private void add(DeniedRequest request) {
    String pattern = stablePattern(request);
    Set<String> actions = actionsByUser.computeIfAbsent(request.user(), user -> new TreeSet<>());
    if (request.isAboutAnyTopic()) {
      actions.add("start a producer");
      help(
          request,
          "the user may not write to any topic, so its producers fail with ClusterAuthorizationException. List their topics under writes");
      return;
    }
    boolean isUndeclared = request.isAboutTopic()
        && !state.has(StateLine.Kind.TOPIC, request.name())
        && !streams.isAboutInternalTopic(request);
    actions.add(describe(request.withName(pattern.equals("*") ? request.name() : pattern))
        + (isUndeclared ? ", which is not declared" : ""));
    Optional<String> obstacle = findObstacle(request, pattern).or(() -> findTopicObstacle(request));
    if (obstacle.isPresent()) {
      help(request, obstacle.get());
      return;
    }
    if (streams.isAboutInternalTopic(request)) {
      grantInternalTopics(request);
      return;
    }
    if (hasRandomTopicName(request)) {
      help(
          request,
          "\"%s\" differs in each run, so it cannot be declared. Create the topic in the test, and grant access to the prefix in %s"
              .formatted(pattern, tests.name()));
    } else if (isUndeclared) {
      declareTopic(request);
    } else if (isAboutTestTopic(request) && isFromApplication(request)) {
      help(
          request,
          "the application uses \"%s\", but production lacks this topic. Remove it from %s, and declare it as shown below"
              .formatted(request.name(), tests.name()));
      edits.moveTestTopic(request.user(), request.name());
    }
    if (!isTopicCreation(request) || hasRandomTopicName(request)) {
      grant(request, pattern);
    } else if (!isCreatedAutomatically(request.name())
        && !(isUndeclared && checksForTopic(request))
        && (!isUndeclared || activity.createdTopics().containsKey(request.name()))) {
      help(
          request,
          "the provisioner creates declared topics, so remove the code that creates them, and omit the ACLs with \"create\". Only code that ignores TopicExistsException needs those ACLs. Code that first checks for the topic, such as a NewTopic bean, does not");
      grantAcl(request, pattern);
    }
  }

  /**
   * An admin client that describes a topic, as for a NewTopic bean, does not create it once it is
   * declared.
   */
  private boolean checksForTopic(DeniedRequest creation) {
    return requestsAbout(creation.name())
        .anyMatch(request -> request.user().equals(creation.user())
            && request.api().equals("DescribeTopicPartitions"));
  }

  /**
   * Returns whether a request certainly comes from an application, because tests have their own
   * user.
   */
  private boolean isFromApplication(DeniedRequest request) {
    return tests.findProductionUser(request.user()).isPresent()
        && !tests.mayShareUser(request.user());
  }

  private void grantInternalTopics(DeniedRequest request) {
    Optional<String> id = streams.findOwner(request);
    if (id.isEmpty()) {
      help(
          request,
          "for the internal topics of Kafka Streams, set users.%s.streams to the application.id"
              .formatted(request.user()));
      return;
    }
    String pattern = GeneratedNames.toPattern(id.get() + "-*");
    List<String> operations = StreamsAndConnectAcls.ofStreams(id.get()).stream()
        .filter(acl -> acl.resource().equals(request.yamlResource()))
        .map(Acl::operation)
        .toList();
    // An ACL serves the file for tests and a second application, which cannot use "streams".
    addToList(
        request,
        UserSpec.ACLS.name(),
        aclItem(request, operations, pattern),
        Acl.allow("create", request.yamlResource(), pattern));
    if (!request.operation().equals("DESCRIBE") && !operations.contains(request.yamlOperation())) {
      grantAcl(request, pattern);
    }
  }

  private static String describe(DeniedRequest request) {
    if (request.isLookup()) {
      return "look up the %s \"%s\"".formatted(request.yamlResource(), request.name());
    }
    return isTopicCreation(request)
        ? "create the topic \"" + request.name() + "\""
        : request.action();
  }

  private boolean hasRandomTopicName(DeniedRequest request) {
    return request.isAboutTopic()
        && !state.has(StateLine.Kind.TOPIC, request.name())
        && GeneratedNames.isGenerated(request.name());
  }

  private void declareTopic(DeniedRequest request) {
    String topic = request.name();
    findMisspelling(topic).ifPresent(text -> help(request, text));
    boolean isAutomatic = isCreatedAutomatically(topic);
    boolean isCreationDenied = requestsAbout(topic).anyMatch(DenialReport::isTopicCreation);
    Optional<ClientActivity.TopicSettings> settings =
        Optional.ofNullable(activity.createdTopics().get(topic)).filter(each -> !isAutomatic);
    if (isCreationDenied && !isAutomatic && settings.isEmpty()) {
      help(
          request,
          "declare \"%s\" with the partitions and config, such as cleanup.policy, of the code that creates it. Kafka does not log them"
              .formatted(topic));
      return;
    }
    if (tests.findProductionUser(request.user()).isPresent()) {
      edits.declareTopic(Optional.of(request.user()), topic, settings);
    }
    if (requestsAbout(topic).anyMatch(this::isFromApplication)) {
      return;
    }
    // A test that creates the topic as the super user would fail if the topic already existed.
    if (isCreationDenied || settings.isEmpty()) {
      edits.declareTestTopic(topic, settings);
    }
  }

  private void addMissingTopic(String topic) {
    missingTopicLines.add("  " + topic);
    if (state.has(StateLine.Kind.TOPIC, topic)) {
      missingTopicLines.add("  help: " + absentTopicHelp(topic));
    } else if (GeneratedNames.isGenerated(topic)) {
      missingTopicLines.add(
          "  help: the name differs in each run, so create the topic in the test");
    } else {
      findMisspelling(topic).ifPresent(text -> missingTopicLines.add("  help: " + text));
      edits.declareTopic(Optional.empty(), topic, Optional.empty());
      edits.declareTestTopic(topic, Optional.empty());
    }
  }

  private Optional<String> findMisspelling(String name) {
    return state.lines(StateLine.Kind.TOPIC).stream()
        .map(StateLine::name)
        .filter(topic -> NearestName.differsByOneEdit(name, topic))
        .findFirst()
        .map(topic -> "check that \"%s\" is not a misspelling of \"%s\"".formatted(name, topic));
  }

  private static String absentTopicHelp(String topic) {
    return "\"%s\" has \"state: absent\". Remove that field, or stop using the topic"
        .formatted(topic);
  }

  /** Replaces the part of a name that differs in each run with {@code *}. */
  private String stablePattern(DeniedRequest request) {
    if (request.isAboutTopic() && !hasRandomTopicName(request)) {
      return request.name();
    }
    String pattern = GeneratedNames.toPattern(request.name());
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
    String fixedText =
        pattern.equals(request.name()) ? pattern : GeneratedNames.fixedPrefix(request.name());
    if (!VALID_NAME.matcher(fixedText).matches()) {
      return Optional.of(
          "give the %s a name that starts with fixed text, and has only letters, digits, '.', '_' and '-'"
              .formatted(request.yamlResource()));
    }
    return Optional.empty();
  }

  private Optional<String> findTopicObstacle(DeniedRequest request) {
    if (!request.isAboutTopic()) {
      return Optional.empty();
    }
    String topic = request.name();
    Optional<StateLine> declared = state.find(StateLine.Kind.TOPIC, topic);
    if (declared.isEmpty()) {

      if (topic.startsWith("__")) {
        return Optional.of(
            "\"%s\" cannot be declared. Use a declared topic, or set up the test as the super user"
                .formatted(topic));
      }
      return Optional.empty();
    }
    if (declared.get().isAbsent()) {
      return Optional.of(absentTopicHelp(topic));
    }
    return switch (request.api()) {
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
    if (request.isLookup() && !isPermissive) {
      help(request, lookupHelp(request));
      return;
    }
    if (request.isLookup() || request.need() == Need.OTHER) {
      grantAcl(request, pattern);
      return;
    }
    String field = request.need().fields().get(0);
    if (request.need() == Need.GROUP) {
      keepDefaultGroup(request.user());
    }
    addToList(request, field, pattern, permission(request, pattern));
  }

  /**
   * Both {@code groups} and {@code streams} replace the default, which is the group with the user's
   * name.
   */
  private void keepDefaultGroup(String user) {
    if (tests.findProductionUser(user).filter(UserSpec::hasDefaultGroup).isPresent()
        && !streams.suggestId(user).equals(Optional.of(user))) {
      edits.grant(user, UserSpec.GROUPS.name(), user, Acl.allow("read", "group", user));
    }
  }

  private static String lookupHelp(DeniedRequest request) {
    String purposes = request.isAboutTopic() ? "reads, writes" : "uses";
    return "the log does not show whether the client %s or only describes a %s that it looks up. Add the name to %s, or add {operations: [describe], resource: %s, name: <name>} to acls"
        .formatted(
            purposes,
            request.yamlResource(),
            String.join(" or ", request.need().fields()),
            request.yamlResource());
  }

  private boolean isAboutTestTopic(DeniedRequest request) {
    return request.isAboutTopic() && tests.spec().at("topics", request.name()) != null;
  }

  private void addToList(DeniedRequest request, String field, Object item, Acl acl) {
    if (tests.findProductionUser(request.user()).isEmpty()
        || isAboutTestTopic(request) && !isFromApplication(request)
        || hasRandomTopicName(request)) {
      edits.grantToTests(request.user(), field, item);
      return;
    }
    if (!isFromApplication(request)) {
      edits.grantToTests(request.user(), field, item);
      help(
          request,
          "tests may share this user, so its items appear for both files. To separate them, connect the tests' own clients as a user that only %s declares, and grant this user nothing there"
              .formatted(tests.name()));
    }
    Optional<String> streamsId = streams
        .suggestId(request.user())
        .filter(id ->
            StreamsAndConnectAcls.ofStreams(id).stream().anyMatch(each -> each.authorizes(acl)));
    if (streamsId.isPresent()) {
      keepDefaultGroup(request.user());
      edits.grantStreams(request.user(), streamsId.get());
    } else {
      edits.grant(request.user(), field, item, acl);
    }
  }

  private static Acl permission(DeniedRequest request, String pattern) {
    return Acl.allow(request.yamlOperation(), request.yamlResource(), pattern);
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
    addToList(
        request,
        UserSpec.ACLS.name(),
        aclItem(request, List.of(request.yamlOperation()), pattern),
        permission(request, pattern));
  }

  private static Map<String, Object> aclItem(
      DeniedRequest request, List<String> operations, String pattern) {
    Map<String, Object> acl = new LinkedHashMap<>();
    acl.put("operations", operations);
    acl.put("resource", request.yamlResource());
    if (!request.yamlResource().equals(Acl.CLUSTER)) {
      acl.put("name", pattern);
    }
    return acl;
  }

  private void help(DeniedRequest request, String text) {
    helpByUser.computeIfAbsent(request.user(), user -> new LinkedHashSet<>()).add(text);
  }

  /**
   * Returns the report as multi-line text, which is blank if there is nothing to report.
   *
   * @param displayPath converts the name of a source file to the path to print
   */
  public String format(UnaryOperator<String> displayPath) {
    List<String> lines = new ArrayList<>();
    actionsByUser.forEach((user, actions) -> {
      lines.add(
          "Kafka %s not allow user \"%s\" to:".formatted(isPermissive ? "would" : "did", user));
      actions.forEach(action -> lines.add("  " + action));
      helpByUser.getOrDefault(user, Set.of()).forEach(help -> lines.add("  help: " + help));
    });
    if (!actionsByUser.isEmpty()) {
      lines.add(isPermissive ? INCOMPLETE_HELP : PERMISSIVE_HELP);
    }
    if (!missingTopicLines.isEmpty()) {
      lines.add("Clients requested topics that are not in spec.topics, and do not exist:");
      lines.addAll(missingTopicLines);
    }
    Map<String, String> fragments = edits.toYaml();
    if (!fragments.isEmpty()) {
      lines.addAll(
          List.of(
              "",
              "For the items that the application needs in production, merge these lines into your files. Each list replaces the current list."));
      fragments.forEach((name, yaml) -> addFragment(lines, displayPath.apply(name), yaml));
    }
    if (!edits.toTestYaml().isEmpty()) {
      lines.addAll(
          List.of(
              "",
              "For the items that only tests need, merge these lines into the following file. It applies only to local brokers."));
      addFragment(lines, displayPath.apply(tests.name()), edits.toTestYaml());
    }
    return lines.stream().map(Texts::escapeInvisible).collect(Collectors.joining("\n", "", "\n"));
  }

  private static void addFragment(List<String> lines, String path, String yaml) {
    lines.addAll(List.of("", "# " + path));
    lines.addAll(yaml.lines().toList());
  }
}
