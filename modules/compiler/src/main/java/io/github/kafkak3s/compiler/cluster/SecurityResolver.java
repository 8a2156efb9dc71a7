package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.InputRules.MISSING_FIELD;
import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;
import static io.github.kafkak3s.core.diagnostics.UserRules.BLOCKED_NAMESPACE;
import static io.github.kafkak3s.core.diagnostics.UserRules.INVALID_ACL;
import static io.github.kafkak3s.core.diagnostics.UserRules.MISSING_TOPIC;
import static io.github.kafkak3s.core.diagnostics.UserRules.STREAMS_WITHOUT_CREATE;
import static io.github.kafkak3s.core.diagnostics.UserRules.USERS_WITHOUT_AUTHENTICATION;

import io.github.kafkak3s.compiler.spec.Authentication;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.ListenerSpec;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.NetworkPolicySpec;
import io.github.kafkak3s.compiler.spec.OAuthSpec;
import io.github.kafkak3s.compiler.spec.TlsSpec;
import io.github.kafkak3s.compiler.spec.UserSpec;
import io.github.kafkak3s.compiler.spec.UserSpec.PermissionType;
import io.github.kafkak3s.compiler.spec.UserSpec.Resource;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kubernetes.Durations;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Resolves TLS, authentication, and the users with their ACLs. */
final class SecurityResolver {
  private static final String WILDCARD = "*";
  private static final String TLS_SECRET_SUFFIX = "-tls";
  private static final String TOPIC_NAME_SEPARATORS = ".-_";

  /**
   * A pattern that users often write by mistake to match all names. ACL patterns are not regular
   * expressions, so it only matches names that start with a dot.
   */
  private static final String MISTAKEN_REGEX_WILDCARD = ".*";

  /**
   * The maximum number of spelling suggestions. Each suggestion compares a name with every topic,
   * and hundreds of unknown names suggest that topics are managed elsewhere.
   */
  private static final int MAX_SPELLING_HINTS = 100;

  private final KafkaSpec spec;
  private final String cluster;
  private final KafkaRelease release;
  private final Findings findings;
  private final NavigableSet<String> topics;
  private final Map<String, String> hints = new HashMap<>();

  SecurityResolver(KafkaSpec spec, String cluster, KafkaRelease release, Findings findings) {
    this.spec = spec;
    this.cluster = cluster;
    this.release = release;
    this.findings = findings;
    this.topics = new TreeSet<>(spec.value(KafkaSpec.TOPICS).keySet());
  }

  /**
   * Returns the cluster's security settings; empty if it has no TLS or the TLS settings are
   * invalid.
   */
  Optional<Security> resolve() {
    Located<Authentication> authentication = spec.get(KafkaSpec.AUTHENTICATION);
    if (spec.find(KafkaSpec.TLS).isEmpty() && authentication.value() != Authentication.NONE) {
      findings.add(
          MISSING_FIELD,
          authentication.location(),
          "%s authentication requires TLS, but spec.tls is not set"
              .formatted(authentication.value().yamlValue()),
          "add \"tls: {secret: %s%s}\" to spec, and create that Secret with mvn kafka-k3s:secrets"
              .formatted(cluster, TLS_SECRET_SUFFIX));
    }
    if (!spec.value(KafkaSpec.USERS).isEmpty() && authentication.value() == Authentication.NONE) {
      findings.add(
          USERS_WITHOUT_AUTHENTICATION,
          spec.value(KafkaSpec.USERS).values().iterator().next().location(),
          "spec.users has no effect, because authentication is not enabled. Every client has "
              + "full access",
          "set \"authentication: scram-sha-512\", or remove spec.users");
    }
    if (!spec.value(KafkaSpec.DEFAULT_QUOTAS).isEmpty()
        && authentication.value() == Authentication.NONE) {
      findings.add(
          MISSING_FIELD,
          spec.get(KafkaSpec.DEFAULT_QUOTAS).location(),
          "spec.defaultQuotas requires authentication. Without it, all clients are the same user, and would share one quota",
          "set \"authentication: scram-sha-512\", or remove spec.defaultQuotas");
    }
    Optional<OAuth> oauth = resolveOAuth();
    List<User> users = new ArrayList<>();
    new TreeMap<>(spec.value(KafkaSpec.USERS))
        .forEach((name, user) -> users.add(resolveUser(name, user)));
    MetricsResolver.resolveExporterUser(spec, findings).ifPresent(users::add);
    return spec.find(KafkaSpec.TLS).flatMap(tls -> resolveSecurity(tls, oauth, users));
  }

  /**
   * Resolves the OAuth provider. Reports a finding if the {@code oauth} section is missing,
   * incomplete or unused.
   */
  private Optional<OAuth> resolveOAuth() {
    Optional<Located<Authentication>> wanted = Stream.concat(
            spec.value(KafkaSpec.LISTENERS).values().stream()
                .flatMap(listener -> listener.value().find(ListenerSpec.AUTHENTICATION).stream()),
            Stream.of(spec.get(KafkaSpec.AUTHENTICATION)))
        .filter(each -> each.value() == Authentication.OAUTH)
        .findFirst();
    if (spec.find(KafkaSpec.OAUTH).isEmpty()) {
      wanted.ifPresent(
          each -> findings.add(
              MISSING_FIELD,
              each.location(),
              "OAuth authentication requires an identity provider in spec.oauth",
              "add \"oauth: {issuer: <URL>, audience: <name of this cluster at the provider>}\" to spec"));
      return Optional.empty();
    }
    Located<OAuthSpec> provider = spec.find(KafkaSpec.OAUTH).get();
    Authentication authentication = spec.value(KafkaSpec.AUTHENTICATION);
    if (authentication == Authentication.NONE) {
      findings.add(
          MISSING_FIELD,
          provider.location(),
          "spec.oauth has no effect, because authentication is not enabled. Every client has "
              + "full access",
          "set \"authentication: oauth\". To let clients use one listener without "
              + "authentication, set \"authentication: none\" on that listener");
    } else if (authentication == Authentication.MUTUAL_TLS) {
      findings.add(
          WRONG_TYPE,
          provider.location(),
          "OAuth cannot be combined with mutual TLS, because a user would have two principals, such as \"CN=shop\" with a certificate and \"shop\" with a token",
          "set spec.authentication to oauth. If some clients need passwords, set it to "
              + "scram-sha-512, which accepts both passwords and tokens");
    } else if (authentication == Authentication.OAUTH && MetricsResolver.needsExporterUser(spec)) {
      findings.add(
          WRONG_TYPE,
          spec.find(KafkaSpec.METRICS).get().location(),
          "the cluster accepts only OAuth tokens, but the metrics exporter cannot authenticate "
              + "with a token",
          "set spec.authentication to scram-sha-512, which accepts both passwords and "
              + "tokens. Alternatively, set metrics.exporter to \"none\"");
    }
    Optional<OAuth> oauth = OAuth.of(provider.value());
    Located<String> issuer = provider.value().get(OAuthSpec.ISSUER);
    if (oauth.isEmpty()) {
      findings.add(
          MISSING_FIELD,
          issuer.location(),
          ("the brokers need the URL of the OAuth provider's signing keys (JWKS), but the plugin"
                  + " cannot derive it from the issuer %s")
              .formatted(issuer.value()),
          ("set spec.oauth.jwksEndpointUrl to the value of jwks_uri in "
                  + "%s/.well-known/openid-configuration")
              .formatted(issuer.value().replaceFirst("/$", "")));
    }
    if (oauth.filter(OAuth::isRequiredScopeMissing).isPresent()) {
      findings.add(new Finding(
          MISSING_FIELD,
          Severity.WARNING,
          issuer.location(),
          "oauth.scope is not set, so Okta rejects the clients' token requests with invalid_scope",
          "set oauth.scope to a scope that Okta grants to every client"));
    }
    return oauth;
  }

  private Optional<Security> resolveSecurity(
      Located<TlsSpec> tls, Optional<OAuth> oauth, List<User> users) {
    Optional<Located<String>> secret = tls.value().find(TlsSpec.SECRET);
    Optional<Located<TlsSpec.CertManager>> certManager = tls.value().find(TlsSpec.CERT_MANAGER);
    if (secret.isPresent() == certManager.isPresent()) {
      findings.add(
          secret.isPresent() ? WRONG_TYPE : MISSING_FIELD,
          tls.location(),
          secret.isPresent()
              ? "spec.tls sets both \"secret\" and \"certManager\", but only one of them can provide the certificate"
              : "spec.tls sets neither \"secret\" nor \"certManager\", so the brokers have no certificate",
          "set exactly one of the two fields. Use \"secret\" for an existing certificate,"
              + " or \"certManager\" to have cert-manager issue the certificate");
      return Optional.empty();
    }
    return Optional.of(new Security(
        secret.map(Located::value).orElse(cluster + TLS_SECRET_SUFFIX),
        certManager.map(each -> resolveIssuer(each.value())),
        spec.value(KafkaSpec.AUTHENTICATION),
        oauth,
        List.copyOf(users)));
  }

  private Security.Issuer resolveIssuer(TlsSpec.CertManager issuer) {
    String kind = issuer.value(TlsSpec.CertManager.KIND);
    if (issuer.optionalValue(TlsSpec.CertManager.GROUP).isEmpty()
        && !kind.matches("(Cluster)?Issuer")) {
      findings.add(
          MISSING_FIELD,
          issuer.get(TlsSpec.CertManager.KIND).location(),
          "cert-manager has no issuers of the kind " + kind,
          "set \"kind\" to Issuer or ClusterIssuer. For an external issuer, also set \"group\" to its API group");
    }
    return new Security.Issuer(
        issuer.value(TlsSpec.CertManager.GROUP),
        kind,
        issuer.value(TlsSpec.CertManager.ISSUER),
        issuer.optionalValue(TlsSpec.CertManager.DURATION).flatMap(Durations::toCanonicalForm));
  }

  /**
   * Reports a finding if a user's namespace is absent from {@code networkPolicy.clients}, because
   * the NetworkPolicy blocks all unlisted namespaces.
   */
  private void rejectBlockedNamespace(Located<String> namespace) {
    spec.value(KafkaSpec.NETWORK_POLICY)
        .optionalValue(NetworkPolicySpec.CLIENTS)
        .filter(clients -> clients.stream()
            .map(client -> client.value().value(NetworkPolicySpec.Client.NAMESPACE))
            .noneMatch(namespace.value()::equals))
        .ifPresent(clients -> findings.add(
            BLOCKED_NAMESPACE,
            namespace.location(),
            "pods in namespace \"%s\" cannot connect, because that namespace is not in networkPolicy.clients"
                .formatted(namespace.value()),
            "add \"{namespace: %s}\" to networkPolicy.clients".formatted(namespace.value())));
  }

  private User resolveUser(String name, Located<UserSpec> located) {
    UserSpec spec = located.value();
    if (spec.find(UserSpec.STATE).isPresent()) {
      return new User(name, true, List.of(), Map.of(), Optional.empty());
    }
    Stream.of(
            spec.value(UserSpec.READS),
            spec.value(UserSpec.WRITES),
            spec.optionalValue(UserSpec.GROUPS).orElse(List.of()),
            spec.value(UserSpec.TRANSACTIONS),
            Located.withoutLocations(spec.value(UserSpec.ACLS)).stream()
                .map(acl -> acl.get(UserSpec.Acl.RESOURCE_NAME))
                .toList())
        .flatMap(List::stream)
        .filter(pattern -> pattern.value().equals(MISTAKEN_REGEX_WILDCARD))
        .forEach(pattern -> findings.add(
            MISSING_TOPIC,
            pattern.location(),
            "ACL patterns are not regular expressions, so \".*\" matches only names that start with a dot",
            "write \"*\" to match every name"));
    Set<Acl> permissions = new LinkedHashSet<>();
    if (spec.value(UserSpec.SUPER_USER)) {
      for (Resource resource : Resource.values()) {
        permissions.add(Acl.allow("all", toKebabCase(resource), WILDCARD));
      }
    }
    addPermissions(permissions, "read", Resource.TOPIC, spec.value(UserSpec.READS));
    addPermissions(permissions, "write", Resource.TOPIC, spec.value(UserSpec.WRITES));
    reportAclsOnUndeclaredTopics(spec.value(UserSpec.READS));
    reportAclsOnUndeclaredTopics(spec.value(UserSpec.WRITES));
    if (spec.find(UserSpec.GROUPS).isPresent()) {
      addPermissions(permissions, "read", Resource.GROUP, spec.value(UserSpec.GROUPS));
    } else if (spec.hasDefaultGroup()) {
      permissions.add(Acl.allow("read", toKebabCase(Resource.GROUP), name));
    }
    checkTopicCreatePermission(name, spec);
    addPermissions(
        permissions, "write", Resource.TRANSACTIONAL_ID, spec.value(UserSpec.TRANSACTIONS));
    spec.find(UserSpec.STREAMS)
        .ifPresent(id -> permissions.addAll(StreamsAndConnectAcls.ofStreams(id.value())));
    spec.find(UserSpec.CONNECT)
        .ifPresent(id -> permissions.addAll(StreamsAndConnectAcls.ofConnect(id.value())));
    spec.find(UserSpec.MIRROR_FROM)
        .ifPresent(alias -> permissions.addAll(StreamsAndConnectAcls.ofMirrorMaker(
            alias.value(), Located.withoutLocations(spec.value(UserSpec.WRITES)))));
    for (UserSpec.Acl acl : Located.withoutLocations(spec.value(UserSpec.ACLS))) {
      Resource resource = acl.value(UserSpec.Acl.RESOURCE);
      for (Located<UserSpec.Operation> operation : acl.value(UserSpec.Acl.OPERATIONS)) {
        if (!resource.supports(operation.value()) || !existsInRelease(operation.value())) {
          findings.add(
              INVALID_ACL,
              operation.location(),
              "the ACL operation \"%s\" does not exist for the resource type \"%s\" in Kafka %s"
                  .formatted(
                      toKebabCase(operation.value()),
                      toKebabCase(resource),
                      release.minorVersion()),
              "use one of these operations: " + describeSupportedOperations(resource));
        }
        permissions.add(Acl.of(
            acl.value(UserSpec.Acl.TYPE) == PermissionType.DENY,
            toKebabCase(operation.value()),
            toKebabCase(resource),
            acl.value(UserSpec.Acl.RESOURCE_NAME),
            acl.value(UserSpec.Acl.HOST)));
      }
      if (resource == Resource.TOPIC) {
        reportAclsOnUndeclaredTopics(List.of(acl.get(UserSpec.Acl.RESOURCE_NAME)));
      }
    }
    Map<String, Integer> quotas = Located.withoutLocations(spec.value(UserSpec.QUOTAS));
    spec.find(UserSpec.NAMESPACE).ifPresent(this::rejectBlockedNamespace);
    return new User(
        name, false, List.copyOf(permissions), quotas, spec.optionalValue(UserSpec.NAMESPACE));
  }

  /**
   * Reports Kafka Streams and Kafka Connect users that lack the permission to create their topics.
   * A user that reads and writes topics prefixed with its group name is assumed to be a Streams
   * application. A Connect user needs the permission for the topics that its source connectors
   * write to.
   */
  private void checkTopicCreatePermission(String name, UserSpec user) {
    boolean mayCreate = user.find(UserSpec.STREAMS).isPresent()
        || user.value(UserSpec.SUPER_USER)
        || Located.withoutLocations(user.value(UserSpec.ACLS)).stream()
            .flatMap(acl -> Located.withoutLocations(acl.value(UserSpec.Acl.OPERATIONS)).stream())
            .anyMatch(Set.of(UserSpec.Operation.CREATE, UserSpec.Operation.ALL)::contains);
    if (mayCreate) {
      return;
    }
    if (user.find(UserSpec.CONNECT).isPresent()) {
      user.value(UserSpec.WRITES).stream()
          .filter(pattern -> pattern.value().endsWith(WILDCARD))
          .filter(pattern -> !matchesDeclaredTopic(pattern.value().replaceFirst("\\*$", ""), true))
          .forEach(pattern -> findings.add(
              STREAMS_WITHOUT_CREATE,
              pattern.location(),
              ("user \"%s\" may write to the topics \"%s\" but may not create them, and "
                      + "spec.topics does not declare them. Kafka Connect source connectors need "
                      + "permission to create their topics")
                  .formatted(name, pattern.value()),
              "add this field to the user: acls: [{operations: [create], resource: topic, name: \"%s\"}]"
                  .formatted(pattern.value())));
      return;
    }
    List<String> groups =
        user.optionalValue(UserSpec.GROUPS).map(Located::withoutLocations).orElse(List.of(name));
    List<String> reads = Located.withoutLocations(user.value(UserSpec.READS));
    for (Located<String> pattern : user.value(UserSpec.WRITES)) {
      String start = pattern.value().replaceFirst("\\*$", "");
      String id = start.replaceFirst("-$", "");
      if (pattern.value().endsWith("-*")
          && reads.contains(pattern.value())
          && groups.contains(id)
          && !matchesDeclaredTopic(start, true)) {
        findings.add(
            STREAMS_WITHOUT_CREATE,
            pattern.location(),
            ("user \"%s\" may read and write the topics \"%s\" but may not create them. A "
                    + "Kafka Streams application needs permission to create its internal topics")
                .formatted(name, pattern.value()),
            ("set \"streams: %s\" on the user. This grants access to the application's topics, "
                    + "group and transactions")
                .formatted(id));
      }
    }
  }

  private static void addPermissions(
      Set<Acl> permissions, String operation, Resource resource, List<Located<String>> patterns) {
    for (String pattern : Located.withoutLocations(patterns)) {
      permissions.add(Acl.allow(operation, toKebabCase(resource), pattern));
    }
  }

  private boolean existsInRelease(UserSpec.Operation operation) {
    return operation != UserSpec.Operation.TWO_PHASE_COMMIT
        || release.isAtLeast(Threshold.TWO_PHASE_COMMIT);
  }

  private String describeSupportedOperations(Resource resource) {
    return Arrays.stream(UserSpec.Operation.values())
        .filter(resource::supports)
        .filter(this::existsInRelease)
        .map(SecurityResolver::toKebabCase)
        .collect(Collectors.joining(", "));
  }

  /**
   * Reports ACLs that refer to undeclared topics. Such a name is either a typo or a topic of
   * another team. A prefix pattern may match topics that an application such as Kafka Streams
   * creates at runtime, so it is only reported if it resembles a declared topic.
   */
  private void reportAclsOnUndeclaredTopics(List<Located<String>> patterns) {
    for (Located<String> pattern : patterns) {
      String name = pattern.value();
      if (name.equals(MISTAKEN_REGEX_WILDCARD)) {
        continue;
      }
      boolean isPrefix = name.endsWith(WILDCARD);
      String start = isPrefix ? name.substring(0, name.length() - 1) : name;
      if (topics.isEmpty() || matchesDeclaredTopic(start, isPrefix)) {
        continue;
      }
      String hint = hints.size() < MAX_SPELLING_HINTS
          ? hints.computeIfAbsent(
              name,
              each -> isPrefix ? suggestPrefix(start) : NearestName.didYouMeanHint(start, topics))
          : hints.getOrDefault(name, "");
      if (!isPrefix || !hint.isEmpty()) {
        findings.add(
            MISSING_TOPIC,
            pattern.location(),
            isPrefix
                ? ("this permission matches no topic in spec.topics, because no topic name there starts "
                        + "with \"%s\"")
                    .formatted(start)
                : "this permission refers to the topic \"%s\", which is not declared in spec.topics"
                    .formatted(name),
            hint);
      }
    }
  }

  private boolean matchesDeclaredTopic(String nameOrPrefix, boolean isPrefix) {
    String next = topics.ceiling(nameOrPrefix);
    return next != null && (isPrefix ? next.startsWith(nameOrPrefix) : next.equals(nameOrPrefix));
  }

  /**
   * Suggests a correction for a prefix that matches no topic. A trailing dot is ignored, because
   * users often write the regular expression {@code .*}.
   */
  private String suggestPrefix(String start) {
    Set<String> prefixes = new TreeSet<>(topics);
    for (String topic : topics) {
      for (int end = 1; end < topic.length(); end++) {
        if (TOPIC_NAME_SEPARATORS.indexOf(topic.charAt(end)) >= 0
            || TOPIC_NAME_SEPARATORS.indexOf(topic.charAt(end - 1)) >= 0) {
          prefixes.add(topic.substring(0, end));
        }
      }
    }
    String stem = start.endsWith(".") ? start.substring(0, start.length() - 1) : start;
    return Optional.of(stem)
        .filter(prefixes::contains)
        .or(() -> NearestName.findAmong(start, prefixes))
        .map(prefix -> "did you mean \"%s*\"?".formatted(prefix))
        .orElse("");
  }

  private static String toKebabCase(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
