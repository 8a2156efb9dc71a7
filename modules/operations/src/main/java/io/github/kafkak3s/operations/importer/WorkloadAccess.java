package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.operations.importer.ImportedCluster.ImportedListener;
import io.github.kafkak3s.operations.importer.comparison.AccessFacts;
import io.github.kafkak3s.operations.importer.comparison.AccessFacts.UserFacts;
import io.github.kafkak3s.operations.importer.comparison.Harm;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads the access that a cluster of plain workloads grants. Access that the manifests do not prove
 * is not assumed.
 */
final class WorkloadAccess {
  private static final List<String> USERS = List.of("spec", "users");
  private static final String ALL_USERS = "User:*";

  private final KafkaCluster cluster;
  private final List<ImportedListener> listeners;
  private final Notes notes;
  private final ScriptedUsers scripts;
  private final List<KafkaNode> brokers;
  private final List<AuthorizerSettings> authorizers;
  private final Principals principals;
  private final Map<String, List<Acl>> aclsByUser = new LinkedHashMap<>();

  WorkloadAccess(
      ManifestModel bundle, KafkaCluster cluster, List<ImportedListener> listeners, Notes notes) {
    this.cluster = cluster;
    this.listeners = listeners;
    this.notes = notes;
    this.scripts = new ScriptedUsers(bundle, cluster);
    this.brokers = cluster.brokers().isEmpty() ? cluster.nodes() : cluster.brokers();
    this.authorizers = brokers.stream()
        .map(broker -> new AuthorizerSettings(broker.declaredConfig()))
        .toList();
    boolean mapsSubjects = brokers
        .get(0)
        .declaredConfig()
        .findExplicit("ssl.principal.mapping.rules")
        .isPresent();
    this.principals = new Principals(
        mapsSubjects || listeners.stream().anyMatch(ImportedListener::isSasl),
        listeners.stream().anyMatch(ImportedListener::requiresClientCertificate),
        notes);
  }

  AccessFacts read() {
    List<ScriptedUsers.Binding> bindings = scripts.bindings(notes);
    boolean hasAuthentication = listeners.stream().anyMatch(ImportedListener::isAuthenticated);
    boolean mayHaveAcls = hasAuthentication || !bindings.isEmpty();
    boolean isOpen = hasOpenListener()
        && authorizers.stream().allMatch(authorizer -> allowsAnonymous(authorizer, mayHaveAcls));
    if (hasAuthentication || !isOpen) {
      readDeclaredUsers();
      readAcls(bindings);
      readSuperUsers();
    }
    reportUnknownAccess();
    Map<String, UserFacts> users = new LinkedHashMap<>();
    aclsByUser.forEach((name, acls) -> users.put(name, new UserFacts(acls, Map.of())));
    return new AccessFacts(isOpen, users);
  }

  private boolean hasOpenListener() {
    if (brokers.stream().anyMatch(WorkloadAccess::hasUnknownListeners)) {
      notes.report(
          Harm.NOT_COMPARED,
          "The manifests do not show how clients authenticated, so the new cluster requires authentication. If the old cluster was open to all clients, remove tls and authentication.",
          List.of("spec", "authentication"));
      return false;
    }
    return listeners.isEmpty() || !listeners.stream().allMatch(ImportedListener::isAuthenticated);
  }

  private static boolean hasUnknownListeners(KafkaNode broker) {
    return !broker.declaredConfig().isComplete()
        && broker.listeners().stream()
            .filter(listener -> !listener.isController())
            .noneMatch(
                listener -> listener.protocol().isPresent() || listener.name().equals("PLAINTEXT"));
  }

  /**
   * Returns whether anonymous clients have full access. {@code allow.everyone.if.no.acl.found}
   * grants that only while there are no ACLs.
   */
  private static boolean allowsAnonymous(AuthorizerSettings authorizer, boolean mayHaveAcls) {
    return !authorizer.isConfigured()
        || superUsersOf(authorizer).contains(AuthorizerSettings.ANONYMOUS_PRINCIPAL)
        || (authorizer.allowsAnonymousAccess() && !mayHaveAcls);
  }

  private static List<String> superUsersOf(AuthorizerSettings authorizer) {
    return authorizer.superUsers().orElse(List.of());
  }

  private void readDeclaredUsers() {
    Set<String> listenerNames =
        listeners.stream().map(ImportedListener::name).collect(Collectors.toSet());
    Set<String> names = new LinkedHashSet<>(scripts.scramUsers());
    cluster.nodes().forEach(node -> names.addAll(DeclaredUsers.findUserNames(node, listenerNames)));
    if (names.removeIf(WorkloadAccess::isUnknown)) {
      notes.report(
          Harm.NOT_COMPARED,
          "Some users are missing, because their names are not in the manifests.",
          USERS);
    }
    for (String name : names) {
      principals.declare(name, false);
      aclsOf(name);
    }
  }

  private void readAcls(List<ScriptedUsers.Binding> bindings) {
    List<Acl> forAllUsers = new ArrayList<>();
    for (ScriptedUsers.Binding binding : bindings) {
      DeclaredAcl acl = binding.acl();
      String principal = binding.principal();
      if (isUnknown(principal + acl.operation() + acl.name() + acl.host())) {
        notes.report(
            Harm.NOT_COMPARED,
            "Some ACLs have values that are not in the manifests. Such allow rules were left out, and such deny rules were widened.",
            USERS);
        if (!acl.isDenied()) {
          continue;
        }
        acl = new DeclaredAcl(
            true,
            acl.operation(),
            acl.resource(),
            knownOrAny(acl.name()),
            acl.isPrefix() && !isUnknown(acl.name()),
            knownOrAny(acl.host()));
      }
      List<Acl> valid = acl.validate(principal, notes).stream().toList();
      if (principal.equals(ALL_USERS) || isUnknown(principal)) {
        forAllUsers.addAll(valid);
        notes.report(
            Harm.OTHER,
            "The ACLs for all users were copied to each user. New users do not get them.",
            USERS);
      } else {
        principals.userOf(principal).ifPresent(user -> aclsOf(user).addAll(valid));
      }
    }
    aclsByUser.values().forEach(acls -> acls.addAll(forAllUsers));
  }

  private void readSuperUsers() {
    superUsersOf(authorizers.get(0)).stream()
        .filter(principal -> !principal.equals(AuthorizerSettings.ANONYMOUS_PRINCIPAL))
        .flatMap(principal -> principals.userOf(principal).stream())
        .forEach(user -> aclsByUser.put(user, AccessFacts.FULL_ACCESS));
    if (authorizers.stream().allMatch(AuthorizerSettings::isAbsent)) {
      aclsByUser.replaceAll((user, acls) -> AccessFacts.FULL_ACCESS);
    }
  }

  private void reportUnknownAccess() {
    if (listeners.stream()
        .flatMap(listener -> listener.mechanisms().stream())
        .anyMatch(mechanism -> mechanism.startsWith("SCRAM"))) {
      notes.report(
          Harm.NOT_COMPARED,
          "The old cluster may have more users. List them with kafka-configs.sh --describe --entity-type users, and write them under users.",
          USERS);
    }
    AuthorizerSettings authorizer = authorizers.get(0);
    if (authorizer.isConfigured()) {
      notes.report(
          Harm.NOT_COMPARED,
          "The old cluster may have more ACLs. List them with kafka-acls.sh --list, and write them under users.",
          USERS);
    } else if (!authorizer.isAbsent() && !aclsByUser.isEmpty()) {
      notes.report(
          Harm.NOT_COMPARED,
          "The manifests do not show whether the old cluster enforced ACLs. Write each user's permissions under users.",
          USERS);
    }
    if (!aclsByUser.isEmpty()
        && authorizer
            .options()
            .booleanValue(AuthorizerSettings.ALLOW_EVERYONE_PROPERTY)
            .orElse(false)) {
      notes.report(
          Harm.MISSING,
          "Users lose their access to resources without ACLs, because allow.everyone.if.no.acl.found was not imported.",
          USERS);
    }
  }

  private List<Acl> aclsOf(String user) {
    return aclsByUser.computeIfAbsent(user, name -> new ArrayList<>());
  }

  private static String knownOrAny(String text) {
    return isUnknown(text) ? Acl.ANY : text;
  }

  private static boolean isUnknown(String text) {
    return text.indexOf(DeclaredUsers.UNKNOWN_TEXT_PLACEHOLDER) >= 0;
  }
}
