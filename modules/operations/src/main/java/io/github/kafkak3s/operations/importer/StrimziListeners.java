package io.github.kafkak3s.operations.importer;

import io.github.kafkak3s.core.diagnostics.Digits;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.operations.importer.ExposeFields.Address;
import io.github.kafkak3s.operations.importer.ImportedCluster.ImportedListener;
import io.github.kafkak3s.operations.importer.comparison.ClusterFacts.ListenerFacts;
import io.github.kafkak3s.operations.importer.comparison.Harm;
import io.github.kafkak3s.operations.importer.comparison.StrimziFacts;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reads the listeners of a Strimzi {@code Kafka} resource, including their advertised addresses.
 */
final class StrimziListeners {

  private static final int HTTPS = 443;
  private static final List<String> ADDRESS_FIELDS =
      List.of("broker", "host", "advertisedHost", "advertisedPort", "nodePort");

  private final ConsumedFields source;
  private final List<ImportedNode> nodes;
  private final Notes notes;

  StrimziListeners(ConsumedFields source, List<ImportedNode> nodes, Notes notes) {
    this.source = source;
    this.nodes = nodes;
    this.notes = notes;
  }

  List<ImportedListener> read(YamlNode kafka) {
    List<ImportedListener> listeners = new ArrayList<>();
    for (YamlNode listener : kafka.itemsAt("listeners")) {
      source.consumeMatching(listener, "name port tls");
      ListenerFacts facts = StrimziFacts.readListener(listener);
      String type = source.consumeText(listener, "type");

      String login = listener.textAt("authentication", "type");
      toAuthentication(login).ifPresent(same -> source.consume(listener, "authentication", "type"));
      boolean isInside = !facts.isExternal();
      String addresses = isInside ? "" : describeAddresses(listener);
      Map<String, Object> expose =
          isInside ? Map.of() : readExposeFields(listener, type, addresses);
      consumeAddressFields(listener, expose);
      if (facts.port() > 0) {
        listeners.add(new ImportedListener(
            facts.name(),
            facts.port(),
            facts.protocol(),
            facts.mechanisms(),
            facts.requiresCertificate(),
            expose.isEmpty() ? "" : readCertificateSecretName(listener),
            expose,
            isInside || !expose.isEmpty() ? "" : facts.name() + ", " + type + addresses));
      }
    }
    return listeners;
  }

  /**
   * Returns the Secret with a listener's own certificate, if it uses the standard keys
   * {@code tls.crt} and {@code tls.key}.
   */
  private String readCertificateSecretName(YamlNode listener) {
    YamlNode own = listener.at("configuration", "brokerCertChainAndKey");
    if (own == null
        || !own.textAt("certificate").equals("tls.crt")
        || !own.textAt("key").equals("tls.key")) {
      return "";
    }
    source.consume(listener, "configuration", "brokerCertChainAndKey");
    return own.textAt("secretName");
  }

  /** Returns the {@code oauth} field for the first listener that uses OAuth. */
  Map<String, Object> readOAuthFields(YamlNode kafka) {
    for (YamlNode listener : kafka.itemsAt("listeners")) {
      YamlNode authentication = listener.at("authentication");
      if (authentication != null && authentication.textAt("type").equals("oauth")) {
        if (authentication.has("customClaimCheck") || authentication.has("userNamePrefix")) {
          notes.explain(
              "OAuth was not imported, because without customClaimCheck and userNamePrefix, other tokens would be accepted for a user.",
              List.of("spec", "authentication"));
          return Map.of();
        }
        boolean checksAudience = authentication.textAt("checkAudience").equals("true");
        Map<String, Object> oauth = OAuthFields.of(
            authentication.textAt("validIssuerUri"),
            checksAudience ? authentication.textAt("clientId") : "",
            authentication.textAt("jwksEndpointUri"),
            authentication.textAt("userNameClaim"),
            notes);
        if (!oauth.isEmpty()) {
          List.of(
                  "type",
                  "validIssuerUri",
                  "checkAudience",
                  "clientId",
                  "jwksEndpointUri",
                  "userNameClaim")
              .forEach(field -> source.consume(authentication, field));
        }
        return oauth;
      }
    }
    return Map.of();
  }

  /** Maps a Strimzi authentication type to its kafka.yaml equivalent. */
  static Optional<String> toAuthentication(String type) {
    return switch (type) {
      case "tls" -> Optional.of("mutual-tls");
      case "scram-sha-512" -> Optional.of(type);
      default -> Optional.empty();
    };
  }

  private Map<String, Object> readExposeFields(YamlNode listener, String type, String addresses) {
    YamlNode bootstrap = listener.at("configuration", "bootstrap");
    Map<Integer, Address> brokers = readBrokerAddresses(listener, type);
    if (type.equals("ingress")) {
      String host = source.consumeText(bootstrap, "host");
      if (host.isEmpty()) {
        return Map.of();
      }
      notes.report(
          Harm.CLIENTS,
          "The brokers get new host names under %s. Add those names to DNS and to the certificates%s."
              .formatted(host, addresses),
          List.of("spec", "listeners"));
      return ExposeFields.of("Traefik", host, HTTPS);
    }
    boolean isKnown = nodes.stream()
        .filter(node -> node.poolProperties().roles().contains(Role.BROKER))
        .allMatch(node -> brokers.containsKey(node.id()));
    return isKnown
        ? ExposeFields.fromBrokerAddresses(
            type.equals("nodeport") ? "NodePort" : "LoadBalancer", brokers)
        : Map.of();
  }

  /** Returns the brokers' external addresses, keyed by node id. */
  private static Map<Integer, Address> readBrokerAddresses(YamlNode listener, String type) {
    Map<Integer, Address> brokers = new TreeMap<>();
    for (YamlNode broker : listener.itemsAt("configuration", "brokers")) {
      String advertised = broker.textAt("advertisedPort");
      String own = type.equals("nodeport") ? broker.textAt("nodePort") : listener.textAt("port");
      int port = Digits.parseOrMinusOne(advertised.isEmpty() ? own : advertised, 5);
      String host = broker.textAt("advertisedHost");
      int id = Digits.parseOrMinusOne(broker.textAt("broker"), 9);
      if (id >= 0 && port > 0 && !host.isEmpty()) {
        brokers.put(id, new Address(host, port));
      }
    }
    return brokers;
  }

  /** Returns the entries that configure the bootstrap address and the brokers' addresses. */
  private static List<YamlNode> addressEntries(YamlNode listener) {
    List<YamlNode> endpoints = new ArrayList<>(listener.itemsAt("configuration", "brokers"));
    if (listener.has("configuration", "bootstrap")) {
      endpoints.add(0, listener.at("configuration", "bootstrap"));
    }
    return endpoints;
  }

  /**
   * Marks a listener's address fields as read if the {@code expose} field preserves their values.
   * If the listener has no {@code expose} field, marks all address fields as read, because a
   * comment then lists the addresses.
   */
  private void consumeAddressFields(YamlNode listener, Map<String, Object> expose) {
    for (YamlNode endpoint : addressEntries(listener)) {
      int id = Digits.parseOrMinusOne(endpoint.textAt("broker"), 9);
      boolean keepsNodePort =
          expose.isEmpty() || ExposeFields.keepsNodePort(expose, id, endpoint.textAt("nodePort"));
      boolean keepsHost =
          expose.isEmpty() || endpoint.textAt("advertisedHost").equals(expose.get("host"));
      ADDRESS_FIELDS.stream()
          .filter(field -> keepsNodePort || !field.equals("nodePort"))
          .filter(field -> keepsHost || !field.equals("advertisedHost"))
          .forEach(field -> source.consume(endpoint, field));
    }
  }

  /**
   * Returns the listener's configured hosts and ports in parentheses, for appending to a comment.
   */
  private static String describeAddresses(YamlNode listener) {
    Set<String> named = new LinkedHashSet<>();
    for (YamlNode location : addressEntries(listener)) {
      String address = ADDRESS_FIELDS.stream()
          .skip(1)
          .map(location::textAt)
          .filter(text -> !text.isEmpty())
          .collect(Collectors.joining(":"));
      if (!address.isEmpty()) {
        named.add(address);
      }
    }
    return named.isEmpty() ? "" : " (" + String.join(", ", named) + ")";
  }
}
