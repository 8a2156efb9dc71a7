package io.github.kafkak3s.manifests;

import io.github.kafkak3s.manifests.dns.HostSyntax;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.strimzi.StrimziListener;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Determines who can reach a listener without credentials, and what those clients may do. The
 * answer combines external access, authentication, the authorizer and the super users.
 */
public record ListenerAccess(ManifestModel bundle, KafkaNode node, NodeListener listener) {

  /** The rights of a client that connects without credentials. */
  public enum AnonymousRights {
    /** The listener requires SASL or a client certificate. */
    NONE,
    /** A setting that decides the rights is unknown. */
    UNKNOWN,
    /** The client may do only what ACLs allow for {@code User:ANONYMOUS}. */
    GRANTED_BY_ACLS,
    /** The client may use every resource that has no ACL. */
    RESOURCES_WITHOUT_ACL,
    /** The client may do anything, because {@code User:ANONYMOUS} is a super user. */
    SUPER_USER,
    /** The client may do anything, because the node has no authorizer. */
    NO_AUTHORIZER
  }

  /** The reason why a listener is open. Each open listener has exactly one. */
  public enum Gap {
    /** Another client listener is better secured, and this listener is a way around it. */
    BYPASS,
    /** The node has no authorizer. */
    NO_AUTHORIZER,
    /** The authorizer allows anonymous clients without an ACL. */
    OPEN_AUTHORIZER
  }

  /** Returns the access to each listener of a node. */
  public static List<ListenerAccess> of(ManifestModel bundle, KafkaNode node) {
    return node.listeners().stream()
        .map(each -> new ListenerAccess(bundle, node, each))
        .toList();
  }

  /** Returns the access to each listener of each node of a cluster. */
  public static List<ListenerAccess> of(ManifestModel bundle, KafkaCluster cluster) {
    return cluster.nodes().stream().flatMap(node -> of(bundle, node).stream()).toList();
  }

  /** Returns whether the listener accepts connections from outside its own pod. */
  public boolean isReachableByOtherPods() {
    return !HostSyntax.isLoopback(listener.bindAddress().host());
  }

  /** Returns a path from outside Kubernetes to the listener that no NetworkPolicy blocks. */
  public Optional<ExternalAccess> findExternalPath() {
    return ExternalAccess.findUnblockedPathsTo(bundle, Route.findAll(bundle), node).stream()
        .filter(path -> path.listener().equals(listener))
        .findFirst();
  }

  public AnonymousRights anonymousRights() {
    if (listener.requiresAuthentication()) {
      return AnonymousRights.NONE;
    }
    if (!listener.acceptsAnonymousClients()) {
      return AnonymousRights.UNKNOWN;
    }
    return rightsUnder(new AuthorizerSettings(node.declaredConfig()));
  }

  private static AnonymousRights rightsUnder(AuthorizerSettings authorizer) {
    if (authorizer.isAbsent()) {
      return AnonymousRights.NO_AUTHORIZER;
    }
    if (authorizer.hasCustomPrincipals()) {
      return AnonymousRights.UNKNOWN;
    }
    if (authorizer.hasAnonymousSuperUser()) {
      return AnonymousRights.SUPER_USER;
    }
    if (authorizer.allowsEveryoneWithoutAcl()) {
      return AnonymousRights.RESOURCES_WITHOUT_ACL;
    }
    return authorizer.options().isComplete() && authorizer.superUsers().isPresent()
        ? AnonymousRights.GRANTED_BY_ACLS
        : AnonymousRights.UNKNOWN;
  }

  /** Returns whether anonymous clients have rights that no ACL grants, for the given reason. */
  public boolean hasGap(Gap gap) {
    return isGap(gap, anonymousRights(), this::findBypassedListener);
  }

  private static boolean isGap(Gap gap, AnonymousRights rights, Supplier<Optional<?>> bypassed) {
    return switch (rights) {
      case NONE, UNKNOWN, GRANTED_BY_ACLS -> false;
      case NO_AUTHORIZER -> gap == bypassOr(Gap.NO_AUTHORIZER, bypassed);
      case SUPER_USER, RESOURCES_WITHOUT_ACL -> gap == bypassOr(Gap.OPEN_AUTHORIZER, bypassed);
    };
  }

  private static Gap bypassOr(Gap other, Supplier<Optional<?>> bypassed) {
    return bypassed.get().isPresent() ? Gap.BYPASS : other;
  }

  /**
   * Returns a client listener that authenticates its clients, or that uses TLS while this listener
   * does not. A dedicated controller is compared with the brokers of its cluster.
   */
  public Optional<NodeListener> findBypassedListener() {
    List<KafkaNode> brokers = node.isDedicatedController()
        ? bundle.clusterOf(node).map(KafkaCluster::brokers).orElse(List.of())
        : List.of(node);
    return brokers.stream()
        .filter(KafkaNode::isBroker)
        .flatMap(broker -> broker.listeners().stream())
        .filter(other -> !other.isController())
        .filter(
            other -> other.requiresAuthentication() || listener.isPlaintext() && other.isSecured())
        .findFirst();
  }

  /** Returns whether no client listener of a cluster has authentication or an authorizer. */
  public static boolean isOpenToAllClients(ManifestModel bundle, KafkaCluster cluster) {
    return cluster.nodes().stream()
            .allMatch(
                node -> node.declaredConfig().isComplete() && !node.listeners().isEmpty())
        && of(bundle, cluster).stream()
            .filter(access -> !access.listener.isController())
            .allMatch(access -> access.anonymousRights() == AnonymousRights.NO_AUTHORIZER);
  }

  /** Returns the access to each listener that a Strimzi cluster opens to all pods or addresses. */
  public static List<OfStrimzi> of(StrimziModel cluster) {
    return cluster.resources().listeners().stream()
        .filter(listener -> !listener.restrictsPeers())
        .map(listener -> new OfStrimzi(cluster, listener))
        .toList();
  }

  /** The access to a listener of a Strimzi cluster, whose Kafka nodes are not in the manifests. */
  public record OfStrimzi(StrimziModel cluster, StrimziListener listener) {
    public AnonymousRights anonymousRights() {
      return listener.requiresAuthentication()
          ? AnonymousRights.NONE
          : rightsUnder(cluster.authorizer());
    }

    public boolean hasGap(Gap gap) {
      return isGap(gap, anonymousRights(), this::findBypassedListener);
    }

    /** Returns a listener that authenticates its clients, or that alone uses TLS. */
    public Optional<StrimziListener> findBypassedListener() {
      boolean isPlaintext = !listener.protocol().isSecured();
      return cluster.resources().listeners().stream()
          .filter(other ->
              other.requiresAuthentication() || isPlaintext && other.protocol().isSecured())
          .findFirst();
    }
  }
}
