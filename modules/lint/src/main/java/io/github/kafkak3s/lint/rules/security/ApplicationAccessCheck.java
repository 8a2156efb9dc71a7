package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kafka.Acl;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.lint.rules.clients.ApplicationSetting;
import io.github.kafkak3s.lint.rules.clients.ClusterClient;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.nodes.AuthorizerSettings;
import io.github.kafkak3s.manifests.nodes.KafkaCluster;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Reports applications whose settings contradict the cluster: a group, topic or transactional id
 * that their user may not use, or a protocol that no listener offers. The findings are warnings,
 * because ACLs can also be granted by hand, and code can override a setting.
 */
record ApplicationAccessCheck(ManifestModel bundle, KafkaCluster cluster, Reporter reporter) {
  /** Matches the start of the settings that both frameworks pass to Kafka's clients. */
  private static final String CLIENT_PREFIX =
      "(?:spring\\.kafka(?:\\.consumer|\\.producer|\\.streams)?(?:\\.properties)?|kafka"
          + "|mp\\.messaging\\.(?:incoming|outgoing|connector)\\..+)\\.";

  private static final Pattern PROTOCOL_SETTING =
      Pattern.compile(CLIENT_PREFIX + "security\\.protocol");
  private static final Pattern MECHANISM_SETTING =
      Pattern.compile(CLIENT_PREFIX + "sasl\\.mechanism");

  /**
   * The permissions that settings require, with the user's field in kafka.yaml that grants them.
   */
  private enum Access {
    GROUP(
        "read",
        "group",
        "join the consumer group",
        "groups",
        CLIENT_PREFIX + "group\\.?id|spring\\.cloud\\.stream\\.(?:default|bindings\\..+)\\.group"),
    STREAMS(
        "read",
        "group",
        "run the Streams application",
        "streams",
        "(?:spring\\.|quarkus\\.)?kafka\\.streams\\.application\\.?id"),
    READ(
        "read",
        "topic",
        "read the topic",
        "reads",
        "mp\\.messaging\\.incoming\\..+\\.topics?|spring\\.cloud\\.stream\\.bindings\\..+\\.in\\.[0-9]+\\.destination"),
    WRITE(
        "write",
        "topic",
        "write to the topic",
        "writes",
        "mp\\.messaging\\.outgoing\\..+\\.topic|spring\\.kafka\\.template\\.default\\.?topic"
            + "|spring\\.cloud\\.stream\\.bindings\\..+\\.out\\.[0-9]+\\.destination"),
    TRANSACTION(
        "write",
        "transactional-id",
        "use the transactional id",
        "transactions",
        CLIENT_PREFIX + "transactional\\.id"),
    TRANSACTION_PREFIX(
        "write",
        "transactional-id",
        "use the transactional ids",
        "transactions",
        "spring\\.kafka\\.producer\\.transaction\\.?id\\.?prefix");

    private final String operation;
    private final String resource;
    private final String action;
    private final String field;
    private final Pattern settings;

    Access(String operation, String resource, String action, String field, String settings) {
      this.operation = operation;
      this.resource = resource;
      this.action = action;
      this.field = field;
      this.settings = Pattern.compile(settings);
    }
  }

  void check() {
    Map<String, Set<Acl>> acls = ClusterClient.stateOf(bundle, cluster).acls();
    for (ClusterClient client : ClusterClient.findAll(bundle, cluster)) {
      client.settings().forEach((key, setting) -> {
        client
            .user()
            .ifPresent(user -> checkPermission(
                client.workload(), user, acls.getOrDefault(user, Set.of()), key, setting));
        checkProtocol(client.workload(), key, setting);
      });
    }
  }

  private void checkPermission(
      Workload client, String user, Set<Acl> acls, String key, ApplicationSetting setting) {
    boolean isSuperUser = new AuthorizerSettings(cluster.nodes().get(0).declaredConfig())
        .superUsers()
        .map(all -> all.contains(AuthorizerSettings.USER_PREFIX + user)
            || all.contains(AuthorizerSettings.USER_PREFIX + "CN=" + user))
        .orElse(true);
    for (Access access : Access.values()) {
      if (isSuperUser || !access.settings.matcher(key).matches()) {
        continue;
      }
      for (String item : setting.literalItems()) {
        String resource = access == Access.TRANSACTION_PREFIX ? item + "*" : item;
        // A denial for one host may not apply to the application's pods, but a permission may.
        boolean isDenied = acls.stream()
            .anyMatch(acl ->
                acl.authorizes(Acl.of(true, access.operation, access.resource, resource, Acl.ANY)));
        boolean isAllowed = acls.stream()
            .anyMatch(acl -> acl.authorizes(
                Acl.of(false, access.operation, access.resource, resource, acl.host())));
        if (isDenied || !isAllowed) {
          warn(
                  client,
                  setting,
                  "%s sets %s, but its Kafka user \"%s\" has no permission to %s \"%s\""
                      .formatted(
                          client.quotedName(), setting.name(), user, access.action, resource))
              .consequence("the pod runs, but Kafka rejects these requests as not authorized")
              .help(helpText(user, access, resource, isDenied));
        }
      }
    }
  }

  private static String helpText(String user, Access access, String resource, boolean isDenied) {
    if (isDenied) {
      return "remove the deny entry from users.%s.acls, or correct the application's setting"
          .formatted(user);
    }
    return (access == Access.STREAMS
                ? "set users.%2$s.%3$s to \"%1$s\""
                : "add \"%s\" to users.%s.%s")
            .formatted(resource, user, access.field)
        + ", or correct the application's setting";
  }

  private void checkProtocol(Workload client, String key, ApplicationSetting setting) {
    boolean isProtocol = PROTOCOL_SETTING.matcher(key).matches();
    if (!isProtocol && !MECHANISM_SETTING.matcher(key).matches()
        || setting.literalItems().size() != 1
        || cluster.brokers().isEmpty()) {
      return;
    }
    Set<String> offered = new TreeSet<>();
    for (KafkaNode broker : cluster.brokers()) {
      for (NodeListener listener : clientListenersOf(broker)) {
        Optional<List<String>> values = isProtocol
            ? listener.protocol().map(protocol -> List.of(protocol.name()))
            : listener.isSasl() ? broker.saslMechanisms(listener) : Optional.of(List.of());
        if (values.isEmpty()) {
          return;
        }
        offered.addAll(values.get());
      }
    }
    if (!offered.isEmpty() && !offered.contains(setting.value().toUpperCase(Locale.ROOT))) {
      warn(
              client,
              setting,
              "%s sets %s to %s, but the brokers offer clients only %s"
                  .formatted(
                      client.quotedName(),
                      setting.name(),
                      setting.value(),
                      String.join(" and ", offered)))
          .consequence("the pod runs, but cannot connect to Kafka with this setting")
          .help("change the setting to %s, or add a listener that supports the current value"
              .formatted(String.join(" or ", offered)));
    }
  }

  /**
   * Returns the listeners for clients. A generated cluster has separate listeners for its nodes.
   */
  private List<NodeListener> clientListenersOf(KafkaNode broker) {
    return broker.listeners().stream()
        .filter(listener -> !listener.isController())
        .filter(
            listener -> !bundle.context().isGenerated() || !broker.isInterBrokerListener(listener))
        .toList();
  }

  private Reporter.FindingBuilder warn(
      Workload client, ApplicationSetting setting, String message) {
    return reporter
        .at(client.object(), setting.location(), message)
        .severity(Severity.WARNING)
        .impact(Impact.DEGRADED)
        .affectsKafka();
  }
}
