package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.strimzi.StrimziCluster;
import io.github.kafkak3s.operations.importer.comparison.AccessFacts;
import io.github.kafkak3s.operations.importer.comparison.AccessFacts.UserFacts;
import io.github.kafkak3s.operations.importer.comparison.ClusterFacts.ListenerFacts;
import io.github.kafkak3s.operations.importer.comparison.Harm;
import io.github.kafkak3s.operations.importer.comparison.StrimziFacts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the access that a Strimzi cluster grants. */
final class StrimziAccess {
  private static final String ANONYMOUS = "ANONYMOUS";

  private final StrimziCluster cluster;
  private final ConsumedFields source;
  private final Notes notes;
  private final List<ListenerFacts> listeners;
  private final Principals principals;
  private final boolean hasAuthorizer;

  StrimziAccess(StrimziCluster cluster, ConsumedFields source, Notes notes) {
    this.cluster = cluster;
    this.source = source;
    this.notes = notes;
    this.listeners = StrimziFacts.readListeners(cluster);
    this.principals = new Principals(
        listeners.stream().anyMatch(listener -> listener.protocol().isSasl()),
        listeners.stream().anyMatch(ListenerFacts::requiresCertificate),
        notes);
    this.hasAuthorizer = cluster.spec().at("authorization") instanceof YamlMap;
  }

  AccessFacts read() {
    if (hasAuthorizer && !enforcesAcls()) {
      notes.report(
          Harm.NOT_COMPARED,
          "The old authorizer did not use the ACLs of KafkaUser resources, so only super users have permissions. Write the other permissions under users.",
          List.of("spec", "users"));
    }
    Map<String, UserFacts> users = new LinkedHashMap<>();
    cluster.appliedUsers().forEach(user -> users.put(user.name(), readUser(user)));
    List<String> superUsers = cluster.spec().itemsAt("authorization", "superUsers").stream()
        .map(source::consumeText)
        .toList();
    for (String entry : superUsers) {
      if (entry.startsWith(AuthorizerSettings.USER_PREFIX)) {
        notes.reportItem(
            Harm.OTHER,
            "Entries of superUsers that had no effect, because Strimzi adds the prefix \"User:\" itself",
            entry);
      } else if (!entry.equals(ANONYMOUS)) {
        principals
            .userOf(AuthorizerSettings.USER_PREFIX + entry)
            .ifPresent(name -> users.compute(
                name,
                (key, user) -> new UserFacts(
                    AccessFacts.FULL_ACCESS, user == null ? Map.of() : user.quotas())));
      }
    }
    return new AccessFacts(
        hasOpenListener() && (!hasAuthorizer || superUsers.contains(ANONYMOUS)), users);
  }

  private boolean hasOpenListener() {
    if (cluster.spec().at("listeners") instanceof YamlMap) {
      // Before the API version v1beta2, listeners were a map. That form is not imported.
      return cluster.spec().entriesAt("listeners").stream()
          .anyMatch(entry -> !entry.value().has("authentication"));
    }
    return listeners.isEmpty() || !listeners.stream().allMatch(ListenerFacts::isAuthenticated);
  }

  private boolean enforcesAcls() {
    YamlNode authorization = cluster.spec().at("authorization");
    return authorization.textAt("type").equals("simple")
        || authorization.textAt("supportsAdminApi").equals("true")
        || authorization.textAt("delegateToKafkaAcls").equals("true");
  }

  private UserFacts readUser(K8sObject user) {
    boolean hasCertificate = Set.of("tls", "tls-external")
        .contains(user.node().textAt("spec", "authentication", "type"));
    principals.declare(user.name(), hasCertificate);
    Map<String, String> quotas = new LinkedHashMap<>();
    source
        .consumeStringMap(user.node(), "spec", "quotas")
        .forEach((name, value) -> quotas.put(
            name.replaceAll("(?<=[a-z])(?=[A-Z])", "_").toLowerCase(Locale.ROOT), value));
    if (hasAuthorizer && !enforcesAcls()) {
      return new UserFacts(List.of(), quotas);
    }
    source.consumeMatching(user.node(), "spec/authorization/type=simple");
    List<YamlNode> rules = user.node().itemsAt("spec", "authorization", "acls");
    // Without an authorizer, the User Operator rejects a user with ACLs, so that user never had
    // full access.
    if (!hasAuthorizer && rules.isEmpty() && principals.canAuthenticate(hasCertificate)) {
      return new UserFacts(AccessFacts.FULL_ACCESS, quotas);
    }
    if (!hasAuthorizer && !rules.isEmpty()) {
      notes.reportItem(
          Harm.OTHER,
          "Users whose ACLs were not in force, because the old cluster had no authorizer",
          user.name());
    }
    return new UserFacts(
        rules.stream()
            .flatMap(this::readRule)
            .flatMap(acl -> acl.validate(user.name(), notes).stream())
            .toList(),
        quotas);
  }

  private Stream<DeclaredAcl> readRule(YamlNode rule) {
    source.consumeMatching(rule, "type=allow type=deny");
    boolean isDenied = !Set.of("", "allow").contains(rule.textAt("type").toLowerCase(Locale.ROOT));
    String resource = source.consumeText(rule, "resource", "type");
    String name = source.consumeText(rule, "resource", "name");
    boolean isPrefix = source.consumeText(rule, "resource", "patternType").equals("prefix");
    String host = source.consumeText(rule, "host");
    // Strimzi before 0.32 has only the singular field.
    return Stream.concat(
            rule.itemsAt("operations").stream(), Stream.ofNullable(rule.at("operation")))
        .map(operation -> new DeclaredAcl(
            isDenied, source.consumeText(operation), resource, name, isPrefix, host));
  }
}
