package io.github.kafkak3s.compiler.plan;

import io.github.kafkak3s.compiler.plan.Change.Action;
import io.github.kafkak3s.compiler.plan.Change.Section;
import io.github.kafkak3s.compiler.plan.Change.Subject;
import io.github.kafkak3s.compiler.transition.DifferenceKind;
import io.github.kafkak3s.compiler.transition.IndexedBundle;
import io.github.kafkak3s.compiler.transition.UserDifference;
import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.manifests.provisioner.StateLine.Kind;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Lists the users and clients that gain or lose access. */
final class AccessChanges {
  private static final String ACL = "acl";

  /** The effects of operations on the cluster, which deny ACLs on topics do not limit. */
  private static final Map<String, String> CLUSTER_POWERS = Map.of(
      "all", "create any topic, delete any topic and grant itself any access",
      "create", "create any topic",
      "alter", "grant itself any access",
      "alter-configs", "change broker settings and quotas",
      "cluster-action", "fetch all records as a broker");

  private final IndexedBundle before;
  private final IndexedBundle after;
  private final UnrestrictedAccess unrestrictedBefore;
  private final UnrestrictedAccess unrestricted;

  AccessChanges(IndexedBundle before, IndexedBundle after) {
    this.before = before;
    this.after = after;
    unrestrictedBefore = new UnrestrictedAccess(before);
    unrestricted = new UnrestrictedAccess(after);
  }

  List<Change> list() {
    List<Change> changes = new ArrayList<>();
    compareAuthorization().ifPresent(changes::add);
    compareUndeclaredUsers().ifPresent(changes::add);
    compareDefaultQuotas().ifPresent(changes::add);
    UserDifference.between(before, after).forEach(user -> changes.add(describe(user)));
    return changes;
  }

  private Change describe(UserDifference user) {
    if (user.kind() == DifferenceKind.FORGOTTEN) {
      return change(Action.CHANGE, user, List.of(Detail.of("state", "no longer declared absent")));
    }
    boolean isUndeclared = user.kind() == DifferenceKind.UNDECLARED;
    if (isUndeclared && !after.desiredState().isRevokedIfUndeclared(user.name())) {
      return change(
          Action.CHANGE,
          user,
          List.of(Detail.of("state", "no longer declared, but keeps its access")));
    }
    Action action = isUndeclared ? Action.DELETE : Action.of(user.kind());
    List<Detail> details = new ArrayList<>();
    if (action == Action.DELETE) {
      details.add(Detail.of("state", "deleted"));
    }
    user.gained().forEach(acl -> details.add(Detail.added(ACL, valueOf(acl), describeGain(acl))));
    user.lost()
        .forEach(acl -> details.add(Detail.removed(
            ACL,
            valueOf(acl),
            (acl.isDenied() ? "is no longer denied " : "loses ") + describe(acl))));
    details.addAll(Detail.between(user.quotasBefore(), user.quotasAfter()));
    if (after.desiredState().isPaused() && waitsWhilePaused(user)) {
      details.add(ClusterChanges.WAITS_WHILE_PAUSED);
    }
    return change(action, user, details);
  }

  /** A paused provisioner still removes access, and adds the ACLs that narrow removed ACLs. */
  private static boolean waitsWhilePaused(UserDifference user) {
    if (user.kind() != DifferenceKind.CHANGED) {
      return user.kind() == DifferenceKind.ADDED;
    }
    boolean gainsAccess = user.gained().stream()
        .anyMatch(
            acl -> !acl.isDenied() && user.lost().stream().noneMatch(lost -> lost.contains(acl)));
    return gainsAccess
        || user.lost().stream().anyMatch(Acl::isDenied)
        || !user.quotasBefore().equals(user.quotasAfter());
  }

  private static String describeGain(Acl acl) {
    if (acl.isDenied()) {
      return "is denied " + describe(acl);
    }
    if (acl.resource().equals("cluster") && CLUSTER_POWERS.containsKey(acl.operation())) {
      return "gains " + describe(acl) + ", so it can " + CLUSTER_POWERS.get(acl.operation());
    }
    return "gains " + describe(acl);
  }

  private static String describe(Acl acl) {
    String operation = acl.operation().equals("all") ? "all operations" : acl.operation();
    String host = acl.host().equals("*") ? "" : " from " + acl.host();
    return operation + " on " + resourceOf(acl) + host;
  }

  private static String resourceOf(Acl acl) {
    if (acl.resource().equals("cluster")) {
      return "the cluster";
    }
    return acl.pattern().equals("*")
        ? "every " + acl.resource()
        : acl.resource() + " " + acl.pattern();
  }

  private static String valueOf(Acl acl) {
    String rule = String.join(
        " ", acl.isDenied() ? "deny" : "allow", acl.operation(), acl.resource(), acl.pattern());
    return acl.host().equals("*") ? rule : rule + " " + acl.host();
  }

  private Change change(Action action, UserDifference user, List<Detail> details) {
    List<Detail> all = new ArrayList<>(details);
    String name = user.name();
    if (unrestricted.hasBrokerCertificate(name) || unrestrictedBefore.hasBrokerCertificate(name)) {
      all.add(
          Detail.of(
              "superUser",
              "its certificate has the brokers' subject, and keeps full access until the CA is rotated"));
    } else if (unrestricted.isSuperUser(name)) {
      all.add(
          Detail.of("superUser", "any client that authenticates with this name has full access"));
    }
    return Change.named(Section.ACCESS, action, Subject.USER, name, all);
  }

  private Optional<Change> compareDefaultQuotas() {
    List<Detail> details = Detail.between(defaultQuotasOf(before), defaultQuotasOf(after));
    if (details.isEmpty()) {
      return Optional.empty();
    }
    if (after.desiredState().lines(Kind.LOGIN).isEmpty()) {
      details = List.of(Detail.of(
          "state",
          "no longer declared, but stay in Kafka, because no provisioner manages users any more"));
    } else if (after.desiredState().isPaused()) {
      details.add(ClusterChanges.WAITS_WHILE_PAUSED);
    }
    return Optional.of(
        Change.unnamed(Section.ACCESS, Action.CHANGE, Subject.DEFAULT_QUOTAS, details));
  }

  private static Map<String, String> defaultQuotasOf(IndexedBundle bundle) {
    Map<String, String> quotas = new HashMap<>();
    bundle.desiredState().lines(Kind.QUOTA).forEach(line -> quotas.putAll(line.settings()));
    return quotas;
  }

  private Optional<Change> compareUndeclaredUsers() {
    boolean revokes = after.desiredState().revokesUndeclaredUsers();
    List<Detail> details = new ArrayList<>();
    if (revokes != before.desiredState().revokesUndeclaredUsers()) {
      details.add(Detail.of(
          "undeclaredUsers",
          revokes ? "lose their passwords, ACLs and quotas" : "keep their access from now on"));
    }
    Set<String> wasExempt = exemptUsersOf(before);
    Set<String> exempt = exemptUsersOf(after);
    for (String name : Keys.onlyIn(exempt, wasExempt)) {
      details.add(Detail.added("exemptUsers", name, name + " is exempt"));
    }
    for (String name : Keys.onlyIn(wasExempt, exempt)) {
      details.add(Detail.removed(
          "exemptUsers",
          name,
          name
              + (revokes ? " is no longer exempt, and loses its access" : " is no longer exempt")));
    }
    if (details.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Change.unnamed(Section.ACCESS, Action.CHANGE, Subject.UNDECLARED_USERS, details));
  }

  private static Set<String> exemptUsersOf(IndexedBundle bundle) {
    return bundle.desiredState().lines(Kind.EXEMPT).stream()
        .map(line -> decode(line.name()))
        .collect(Collectors.toSet());
  }

  private static String decode(String name) {
    try {
      return URLDecoder.decode(name, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      // The committed file was edited by hand.
      return name;
    }
  }

  private Optional<Change> compareAuthorization() {
    List<Detail> details = new ArrayList<>();
    if (!before.nodes().isEmpty() && isOpen(before) != isOpen(after)) {
      details.add(Detail.of(
          "authorization",
          isOpen(after)
              ? "clients no longer need a user or permissions"
              : "clients without a user and permissions lose their access"));
    }
    if (unrestricted.hasAuthorizer()) {
      details.addAll(compareOpenListeners());
    }
    if (details.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(Change.unnamed(Section.ACCESS, Action.CHANGE, Subject.CLUSTER, details));
  }

  private List<Detail> compareOpenListeners() {
    List<Detail> details = new ArrayList<>();
    for (String name :
        Keys.onlyIn(unrestricted.openListeners(), unrestrictedBefore.openListeners())) {
      details.add(Detail.added(
          "openListener", name, "listener " + name + " gives full access without authentication"));
    }
    for (String name :
        Keys.onlyIn(unrestrictedBefore.openListeners(), unrestricted.openListeners())) {
      details.add(Detail.removed("openListener", name, "listener " + name + " is no longer open"));
    }
    return details;
  }

  private static boolean isOpen(IndexedBundle bundle) {
    return bundle.nodes().values().stream()
        .map(node -> new AuthorizerSettings(node.declaredConfig()))
        .anyMatch(authorizer -> authorizer.isAbsent() || authorizer.allowsAnonymousAccess());
  }
}
