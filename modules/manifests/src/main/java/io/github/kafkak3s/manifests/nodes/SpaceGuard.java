package io.github.kafkak3s.manifests.nodes;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The part of {@code node.jar} that makes brokers reject writes before their disks are full. It
 * runs as Kafka's authorizer, but changes no access decision. {@link KafkaNodeConfig} therefore
 * contains the authorizer that the guard replaces.
 */
public final class SpaceGuard {

  /** The classes of the guard, as values of {@code authorizer.class.name}. */
  public enum Authorizer {
    WITH_ACLS("SpaceGuardWithAcls"),
    WITHOUT_ACLS("SpaceGuardWithoutAcls");

    private final String className;

    Authorizer(String simpleName) {
      this.className = "io.github.kafkak3s.node." + simpleName;
    }

    static Optional<Authorizer> named(String className) {
      return Stream.of(values())
          .filter(each -> each.className.equals(className.trim()))
          .findFirst();
    }

    public String className() {
      return className;
    }

    /** Returns the authorizer that makes the same access decisions, or empty for no authorizer. */
    public Optional<String> replacedClass() {
      return this == WITH_ACLS
          ? Optional.of(AuthorizerSettings.STANDARD_AUTHORIZER)
          : Optional.empty();
    }
  }

  private SpaceGuard() {}
}
