package io.github.kafkak3s.compiler.cluster;

import static io.github.kafkak3s.core.diagnostics.InputRules.INVALID_NAME;
import static io.github.kafkak3s.core.diagnostics.InputRules.MISSING_FIELD;
import static io.github.kafkak3s.core.diagnostics.InputRules.WRONG_TYPE;

import io.github.kafkak3s.compiler.cluster.Listener.Purpose;
import io.github.kafkak3s.compiler.spec.Authentication;
import io.github.kafkak3s.compiler.spec.KafkaSpec;
import io.github.kafkak3s.compiler.spec.ListenerSpec;
import io.github.kafkak3s.compiler.spec.ListenerTls;
import io.github.kafkak3s.compiler.spec.Located;
import io.github.kafkak3s.compiler.spec.TlsSpec;
import io.github.kafkak3s.compiler.spec.TlsSpec.PlaintextStage;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Resolves the listeners: adds the default listeners and sorts them into output order. TLS
 * listeners use different names and ports than plaintext listeners, so both can be open while a
 * running cluster migrates to or from TLS.
 */
final class ListenerResolver {
  private static final int MAX_PORT_NAME_LENGTH = 15;
  private static final String TLS_SUFFIX = "_TLS";
  private static final int FIRST_DEFAULT_PORT = 9091;
  private static final int TLS_PORT_OFFSET = 3;

  private final KafkaSpec spec;
  private final Findings findings;

  /**
   * All listeners. The default listeners come first, so that a conflict is reported at the listener
   * that the user declared.
   */
  private final List<DeclaredListener> declared = new ArrayList<>();

  private int defaults;

  /** The value of {@code tls.plaintext}; empty if the cluster has no TLS. */
  private final Optional<PlaintextStage> plaintext;

  ListenerResolver(KafkaSpec spec, Findings findings) {
    this.spec = spec;
    this.findings = findings;
    this.plaintext = spec.find(KafkaSpec.TLS).map(tls -> tls.value().value(TlsSpec.PLAINTEXT));
  }

  private record DeclaredListener(
      Listener listener, SourceLocation location, SourceLocation portLocation) {}

  List<Listener> resolve() {
    for (Map.Entry<String, Located<ListenerSpec>> entry :
        spec.value(KafkaSpec.LISTENERS).entrySet()) {
      declared.add(resolveDeclaredListener(entry.getKey(), entry.getValue()));
    }
    for (Purpose purpose : List.of(Purpose.BROKERS, Purpose.CLIENTS, Purpose.CONTROLLERS)) {
      addDefaultListeners(purpose);
      for (boolean isEncrypted : List.of(false, true)) {
        rejectMultipleInterNodeListeners(purpose, isEncrypted);
      }
    }
    rejectPortAndNameConflicts();
    boolean isTlsUsed = plaintext.filter(state -> state != PlaintextStage.USED).isPresent();
    return declared.stream()
        .map(DeclaredListener::listener)
        .sorted(Comparator.comparing(Listener::purpose)
            .thenComparing(listener -> listener.isEncrypted() != isTlsUsed)
            .thenComparing(Listener::port))
        .toList();
  }

  private DeclaredListener resolveDeclaredListener(String name, Located<ListenerSpec> located) {
    ListenerSpec listener = located.value();
    boolean isEncrypted = listener
        .optionalValue(ListenerSpec.TLS)
        .map(ListenerTls::isEncrypted)
        .orElse(plaintext.isPresent());
    Optional<Located<String>> certificate =
        listener.optionalValue(ListenerSpec.TLS).flatMap(ListenerTls::secret);
    if (certificate.isPresent() && listener.find(ListenerSpec.EXPOSE).isEmpty()) {
      findings.add(
          WRONG_TYPE,
          certificate.get().location(),
          ("listener %s has its own certificate (tls.secret), but only a listener that is "
                  + "exposed outside Kubernetes can have one")
              .formatted(name),
          "add an \"expose\" field to the listener, or remove its \"tls\" field. "
              + "Listeners inside Kubernetes use the certificate from spec.tls");
    }
    Optional<Exposure> exposure = listener
        .find(ListenerSpec.EXPOSE)
        .map(expose -> new ExposureResolver(spec, findings).resolve(listener, isEncrypted));
    Purpose purpose = exposure.isPresent()
        ? Purpose.EXTERNAL
        : Purpose.valueOf(listener.value(ListenerSpec.FOR).name());
    if (isEncrypted && plaintext.isEmpty()) {
      findings.add(
          MISSING_FIELD,
          listener.get(ListenerSpec.TLS).location(),
          "listener %s has \"tls: true\", but the cluster has no certificate".formatted(name),
          "add spec.tls");
    }
    if (!isEncrypted && isBetweenKafkaNodes(purpose) && !hasPlaintext()) {
      findings.add(
          WRONG_TYPE,
          listener.get(ListenerSpec.TLS).location(),
          "listener %s cannot be plaintext, because brokers and controllers use TLS when spec.tls is set"
              .formatted(name),
          "remove \"tls: false\". To migrate a running cluster to TLS, use spec.tls.plaintext");
    }
    Optional<Authentication> own = listener.optionalValue(ListenerSpec.AUTHENTICATION);
    if (own.equals(Optional.of(Authentication.OAUTH))
        && (isBetweenKafkaNodes(purpose) || !isEncrypted)) {
      findings.add(
          WRONG_TYPE,
          listener.get(ListenerSpec.AUTHENTICATION).location(),
          isEncrypted
              ? "listener %s cannot have an \"authentication\" field, because %s always authenticate with their certificate"
                  .formatted(name, purpose.name().toLowerCase(Locale.ROOT))
              : "listener %s uses OAuth without TLS, so anyone on the network could copy"
                      .formatted(name)
                  + " the tokens",
          isEncrypted
              ? "remove the authentication field from this listener"
              : "enable TLS with spec.tls, and remove \"tls: false\" from this listener");
    }
    return new DeclaredListener(
        createListener(
            name, listener.value(ListenerSpec.PORT), purpose, isEncrypted, own, exposure),
        located.location(),
        listener.get(ListenerSpec.PORT).location());
  }

  private static boolean isBetweenKafkaNodes(Purpose purpose) {
    return purpose == Purpose.BROKERS || purpose == Purpose.CONTROLLERS;
  }

  private boolean hasPlaintext() {
    return !plaintext.equals(Optional.of(PlaintextStage.CLOSED));
  }

  private void addDefaultListeners(Purpose purpose) {
    if (hasPlaintext() && listenersMatching(purpose, false).isEmpty()) {
      addDefaultListener(purpose, false);
    }
    boolean isReplaced = !hasPlaintext() && !listenersMatching(purpose, false).isEmpty();
    if (plaintext.isPresent() && !isReplaced && listenersMatching(purpose, true).isEmpty()) {
      addDefaultListener(purpose, true);
    }
  }

  private void addDefaultListener(Purpose purpose, boolean isEncrypted) {
    String name = switch (purpose) {
      case BROKERS -> "REPLICATION";
      case CLIENTS -> "CLIENT";
      case CONTROLLERS -> "CONTROLLER";
      case EXTERNAL -> throw new IllegalArgumentException("has no default");
    };
    int port = FIRST_DEFAULT_PORT + purpose.ordinal();
    Listener listener = isEncrypted
        ? createListener(
            name + TLS_SUFFIX,
            port + TLS_PORT_OFFSET,
            purpose,
            true,
            Optional.empty(),
            Optional.empty())
        : createListener(name, port, purpose, false, Optional.empty(), Optional.empty());
    declared.add(defaults++, new DeclaredListener(listener, spec.location(), spec.location()));
  }

  private List<DeclaredListener> listenersMatching(Purpose purpose, boolean isEncrypted) {
    return declared.stream()
        .filter(each ->
            each.listener().purpose() == purpose && each.listener().isEncrypted() == isEncrypted)
        .toList();
  }

  /**
   * Creates a listener.
   *
   * @param authenticationOverride the listener's authentication method, if it overrides the
   *     cluster's method
   */
  private Listener createListener(
      String name,
      int port,
      Purpose purpose,
      boolean isEncrypted,
      Optional<Authentication> authenticationOverride,
      Optional<Exposure> exposure) {
    Authentication authentication = Authentication.NONE;
    if (isEncrypted) {
      authentication = authenticationOverride.orElse(
          isBetweenKafkaNodes(purpose)
              ? Authentication.MUTUAL_TLS
              : spec.value(KafkaSpec.AUTHENTICATION));
    }
    return new Listener(
        name, port, purpose, Listener.portName(name), isEncrypted, authentication, exposure);
  }

  private void rejectMultipleInterNodeListeners(Purpose purpose, boolean isEncrypted) {
    List<DeclaredListener> same = listenersMatching(purpose, isEncrypted);
    if (!isBetweenKafkaNodes(purpose) || same.isEmpty()) {
      return;
    }
    String word = purpose.name().toLowerCase(Locale.ROOT);
    for (DeclaredListener each : same.subList(1, same.size())) {
      findings.add(
          WRONG_TYPE,
          each.location(),
          ("Kafka allows only one listener for traffic between %1$s, but both %2$s and %3$s have"
                  + " \"for: %1$s\"")
              .formatted(word, same.get(0).listener().name(), each.listener().name()),
          "change one of the two listeners to \"for: clients\", or remove that listener");
    }
  }

  private void rejectPortAndNameConflicts() {
    Map<Integer, String> ports = new HashMap<>();
    Map<String, String> portNames = new HashMap<>();
    for (DeclaredListener each : declared) {
      Listener listener = each.listener();
      String samePort = ports.putIfAbsent(listener.port(), listener.name());
      if (samePort != null) {
        findings.add(
            WRONG_TYPE,
            each.portLocation(),
            "listeners %s and %s have the same port %s"
                .formatted(samePort, listener.name(), listener.port()),
            "use a free port, such as %s. The default listeners use these ports: %s"
                .formatted(
                    freePort(),
                    plaintext.isEmpty()
                        ? "REPLICATION 9091, CLIENT 9092, CONTROLLER 9093"
                        : "REPLICATION_TLS 9094, CLIENT_TLS 9095, CONTROLLER_TLS 9096, and 9091 to 9093 for plaintext"));
      }
      if (listener.portName().length() > MAX_PORT_NAME_LENGTH) {
        findings.add(
            INVALID_NAME,
            each.location(),
            "the port of listener %s would be named \"%s\", which has %s characters, but Kubernetes allows only %s"
                .formatted(
                    listener.name(),
                    listener.portName(),
                    listener.portName().length(),
                    MAX_PORT_NAME_LENGTH),
            "choose a shorter name for the listener");
      }
      String sameName = portNames.putIfAbsent(listener.portName(), listener.name());
      if (sameName != null) {
        findings.add(
            INVALID_NAME,
            each.location(),
            "the name %s is already taken by one of the plugin's default listeners"
                .formatted(sameName),
            "rename this listener. To free the name instead, replace the default listener by "
                + "declaring one with the same \"for\" and \"tls\" values");
      }
    }
  }

  /** Returns the first unused port above the default ports. */
  private int freePort() {
    Set<Integer> taken =
        declared.stream().map(each -> each.listener().port()).collect(Collectors.toSet());
    int port = FIRST_DEFAULT_PORT + 2 * TLS_PORT_OFFSET;
    while (taken.contains(port)) {
      port++;
    }
    return port;
  }
}
