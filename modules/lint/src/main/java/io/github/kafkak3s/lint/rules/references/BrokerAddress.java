package io.github.kafkak3s.lint.rules.references;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.dns.ResolvedHost;
import io.github.kafkak3s.manifests.nodes.KafkaNode;
import io.github.kafkak3s.manifests.nodes.NodeListener;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A bootstrap server in a client's configuration. It is recognized by the key that precedes it,
 * such as {@code KAFKA_BOOTSTRAP_SERVERS}, {@code --bootstrap-server} or {@code bootstrap.servers}.
 *
 * @param scheme the prefix before {@code ://}, or an empty string if there is none
 * @param port the port, or -1 if the address has none
 * @param use how the client uses the address
 * @param node the YAML scalar that contains the address
 * @param line the 1-based line number within that scalar
 * @param literal the whole value of the setting if the client receives it verbatim, or an empty
 *     string if a shell or parser may first remove quotes from it
 */
public record BrokerAddress(
    String scheme, String host, int port, Usage use, YamlScalar node, int line, String literal) {
  /** How a client uses a broker address. */
  public enum Usage {
    /** The address is set in an environment variable or a command-line argument. */
    DIRECT,
    /** The address is in a ConfigMap, which may also contain unused addresses. */
    CONFIG_MAP,
    /** The client only waits for the port to open, as in {@code nc -z kafka 9092}. */
    WAIT
  }

  /**
   * Matches a key that introduces bootstrap servers. All quantifiers are bounded to prevent slow
   * matches.
   */
  private static final Pattern BOOTSTRAP_SERVERS_KEY = Pattern.compile(
      "(?<!quorum[._-])(?:(?:bootstrap|kafka|broker)[._-]?"
          + "(?:bootstrap|brokers?|servers?|list|connect|hosts?|ur[il]|addr(?:ess(?:es)?)?)"
          + "|\\bbrokers|(?<!\\S)-b)[\"']?[ ]{0,4}[=: ][ ]{0,4}([\"']?)",
      Pattern.CASE_INSENSITIVE);

  /**
   * Matches one address. Kafka's Java client ignores any scheme, but schemes such as amqp or redis
   * identify another system's broker and are excluded.
   */
  private static final Pattern ADDRESS = Pattern.compile(
      "[, ]{0,4}(?:(?!(?:py)?amqp|redis|mqtt|nats|pulsar|stomp|wss?:)([A-Za-z][\\w+-]{0,19})://)?"
          + "([a-z0-9][a-z0-9.-]{0,252}):([0-9]{2,5})(?![0-9])");

  /** Matches a host without a port at the start of a list, or after a comma. */
  private static final Pattern HOST_WITHOUT_PORT = Pattern.compile(
      "(?:(?<=[=: \"'])|, {0,4})(?:([A-Z_]{3,14})://)?([a-z0-9][a-z0-9.-]{0,252}+):?(?=[,\"'\\s]|$)");

  /** Matches the keys whose value is a list of servers, as opposed to only a host. */
  private static final Pattern SERVER_LIST_KEY =
      Pattern.compile("(?i)(?!.*host).*(?:bootstrap|brokers|list|servers).*");

  private static final Pattern NETCAT_WAIT = Pattern.compile("\\b(?:nc|ncat|netcat)"
      + "(?: -[A-Za-z]{1,5}(?: ?[0-9]{1,4})?){1,5} ([a-z0-9][a-z0-9.-]{0,252}) ([0-9]{2,5})\\b");

  private static final Pattern ANY_HOST_PORT =
      Pattern.compile("(?<![A-Za-z0-9._-])([a-z0-9][a-z0-9.-]*):([0-9]{2,5})(?![0-9])");

  private static final Set<String> KEDA_TRIGGER_TYPES = Set.of("kafka", "apache-kafka");

  /** The maximum number of addresses to collect. Further addresses are ignored. */
  private static final int MAX_ADDRESSES = 100;

  private static final int NO_PORT = -1;

  /**
   * Returns the bootstrap servers in the environment variables and arguments of a workload's
   * containers, in order. If there are none, searches the workload's ConfigMaps.
   */
  public static List<BrokerAddress> findBootstrapServers(ManifestModel bundle, Workload client) {
    return findAll(bundle, client).stream()
        .filter(address -> address.port() != NO_PORT)
        .toList();
  }

  /** Returns the bootstrap servers of a workload that lack a port. */
  static List<BrokerAddress> findServersWithoutPort(ManifestModel bundle, Workload client) {
    return findAll(bundle, client).stream()
        .filter(address -> address.port() == NO_PORT)
        .toList();
  }

  private static List<BrokerAddress> findAll(ManifestModel bundle, Workload client) {
    List<BrokerAddress> found = new ArrayList<>();
    for (Container container : client.allContainers()) {
      if (usesKubectl(container)) {
        return List.of();
      }
      for (Container.EnvEntry entry : container.env()) {
        if (entry.node().at("value") instanceof YamlScalar value) {
          collectAddresses(entry.name() + "=", value, Usage.DIRECT, found);
        }
      }
      for (String field : List.of("command", "args")) {
        String before = "";
        for (YamlScalar word : container.commandWords(field)) {
          collectAddresses(before.startsWith("-") ? before + " " : "", word, Usage.DIRECT, found);
          before = word.text();
        }
      }
    }
    if (found.stream().allMatch(address -> address.use() == Usage.WAIT)
        && !hasBootstrapVariableFrom(client, "secretKeyRef")) {
      boolean isByFile = !hasBootstrapVariableFrom(client, "configMapKeyRef")
          && !hasBootstrapVariableFrom(client, "value")
          && client.allContainers().stream()
              .flatMap(container -> container.node().itemsAt("envFrom").stream())
              .allMatch(source -> source.at("secretRef") == null);
      for (ObjectReference reference : ObjectReference.findAllIn(client)) {
        if (reference.kind().equals("ConfigMap")) {
          bundle
              .set()
              .find("ConfigMap", client.object().namespace(), reference.name())
              .ifPresent(configMap -> collectFromConfigMap(configMap, reference, isByFile, found));
        }
      }
    }
    return List.copyOf(found);
  }

  /**
   * Returns whether an environment variable for the bootstrap servers gets its value from the given
   * field, such as {@code secretKeyRef}. Such a variable takes precedence over config files.
   */
  private static boolean hasBootstrapVariableFrom(Workload client, String source) {
    for (Container container : client.allContainers()) {
      for (Container.EnvEntry entry : container.env()) {
        if ((entry.node().at(source) != null || entry.node().at("valueFrom", source) != null)
            && BOOTSTRAP_SERVERS_KEY.matcher(entry.name() + "=").find()) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Returns whether a container uses kubectl. Such a container may connect to Kafka from another
   * pod or through a forwarded port.
   */
  private static boolean usesKubectl(Container container) {
    return container.image().text().contains("kubectl")
        || container.commandLine().stream().anyMatch(word -> word.text().contains("kubectl"));
  }

  /**
   * Returns the bootstrap servers of a ScaledObject's triggers, to which KEDA's operator connects.
   */
  static List<BrokerAddress> findInKedaTriggers(K8sObject scaler) {
    List<BrokerAddress> found = new ArrayList<>();
    for (YamlNode trigger : scaler.node().itemsAt("spec", "triggers")) {
      if (KEDA_TRIGGER_TYPES.contains(trigger.textAt("type"))
          && trigger.at("metadata", "bootstrapServers") instanceof YamlScalar servers) {
        collectAddresses("bootstrapServers=", servers, Usage.DIRECT, found);
      }
    }
    found.removeIf(address -> address.port() == NO_PORT);
    return List.copyOf(found);
  }

  /**
   * Groups addresses by source location. A client needs only one working address from each group.
   */
  static Collection<List<BrokerAddress>> groupBySourceLocation(List<BrokerAddress> addresses) {
    Map<SourceLocation, List<BrokerAddress>> lists = new LinkedHashMap<>();
    for (BrokerAddress address : addresses) {
      lists.computeIfAbsent(address.location(), location -> new ArrayList<>()).add(address);
    }
    return lists.values();
  }

  SourceLocation location() {
    return node.locationOfLine(line);
  }

  /** Returns {@code host:port}, for use in messages. */
  String displayName() {
    return host + ":" + port;
  }

  /** Returns every {@code host:port} in the environment variables and commands of a workload. */
  public static List<BrokerAddress> findAllHostPorts(Workload client) {
    List<BrokerAddress> found = new ArrayList<>();
    for (Container container : client.allContainers()) {
      for (String field : List.of("env", "command", "args")) {
        for (YamlScalar scalar : container.node().scalarsAt(field)) {
          String[] lines = scalar.text().split("\n", -1);
          for (int i = 0; i < lines.length; i++) {
            Matcher matcher = ANY_HOST_PORT.matcher(lines[i]);
            while (matcher.find()) {
              int port = Ports.parsePort(matcher.group(2));
              found.add(
                  new BrokerAddress("", matcher.group(1), port, Usage.DIRECT, scalar, i + 1, ""));
            }
          }
        }
      }
    }
    return List.copyOf(found);
  }

  private static void collectFromConfigMap(
      K8sObject configMap,
      ObjectReference reference,
      boolean isByFile,
      List<BrokerAddress> result) {
    for (YamlMap.Entry entry : configMap.node().entriesAt("data")) {
      if (entry.value() instanceof YamlScalar value
          && reference.key().orElse(entry.name()).equals(entry.name())) {
        if (value.text().indexOf('\n') < 0) {
          collectAddresses(entry.name() + "=", value, Usage.CONFIG_MAP, result);
        } else if (isByFile) {
          collectAddresses("", value, Usage.CONFIG_MAP, result);
        }
      }
    }
  }

  /**
   * Collects the addresses in a YAML scalar, skipping comments and lines with variables or
   * templates.
   */
  private static void collectAddresses(
      String keyPrefix, YamlScalar node, Usage use, List<BrokerAddress> result) {
    String[] lines = node.text().split("\n", -1);
    for (int i = 0; i < lines.length; i++) {
      String line = i == 0 ? keyPrefix + lines[i] : lines[i];
      if (line.indexOf('$') < 0 && !line.contains("{{") && !line.stripLeading().startsWith("#")) {
        Matcher wait = NETCAT_WAIT.matcher(line);
        while (use == Usage.DIRECT && result.size() < MAX_ADDRESSES && wait.find()) {
          int port = Ports.parsePort(wait.group(2));
          result.add(new BrokerAddress("", wait.group(1), port, Usage.WAIT, node, i + 1, ""));
        }
        Matcher key = BOOTSTRAP_SERVERS_KEY.matcher(line);
        while (key.find()) {
          String literal = reachesClientUnchanged(keyPrefix, node, line, key)
              ? line.substring(key.start(1)).strip()
              : "";
          Matcher address = ADDRESS.matcher(line).region(key.end(), line.length());
          Matcher host = HOST_WITHOUT_PORT.matcher(line).useTransparentBounds(true);
          while (result.size() < MAX_ADDRESSES) {
            boolean hasPort = address.lookingAt();
            if (!hasPort
                && !(SERVER_LIST_KEY.matcher(key.group()).matches()
                    && host.region(address.regionStart(), line.length()).lookingAt())) {
              break;
            }
            Matcher found = hasPort ? address : host;
            int port = hasPort ? Ports.parsePort(address.group(3)) : NO_PORT;
            String scheme = found.group(1) == null ? "" : found.group(1);
            result.add(new BrokerAddress(scheme, found.group(2), port, use, node, i + 1, literal));
            address.region(found.end(), line.length());
          }
        }
      }
    }
  }

  /**
   * Returns whether the value that follows a key reaches the client unchanged. This is the case for
   * a whole environment variable or argument, and for a value in a properties file.
   */
  private static boolean reachesClientUnchanged(
      String keyPrefix, YamlScalar node, String line, Matcher key) {
    if (node.pointer().endsWith(".properties")) {
      return line.substring(0, key.start()).matches("\\s*[\\w.-]*");
    }
    boolean isOneLine = node.text().strip().indexOf('\n') < 0;
    boolean isWhole = !keyPrefix.isEmpty() && key.start(1) == keyPrefix.length();
    return isOneLine && (isWhole || node.text().matches("--[\\w.-]++=\\S++"));
  }

  /**
   * Returns the listener behind this address in each Kafka workload, or an empty list if any
   * workload's listeners are unknown.
   */
  List<NodeListener> findTargetListeners(ManifestModel bundle, ResolvedHost target) {
    List<NodeListener> listeners = new ArrayList<>();
    for (KafkaNode node : bundle.firstNodePerWorkload()) {
      if (target.refersTo(node.workload())) {
        if (node.listeners().isEmpty()) {
          return List.of();
        }
        target
            .findTargetPort(node.workload(), port)
            .flatMap(node::listenerAt)
            .ifPresent(listeners::add);
      }
    }
    return List.copyOf(listeners);
  }
}
