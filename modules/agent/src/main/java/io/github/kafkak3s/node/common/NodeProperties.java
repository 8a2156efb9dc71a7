package io.github.kafkak3s.node.common;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The properties file of a Kafka node: its log directories, its listeners and the controller
 * addresses.
 */
public final class NodeProperties {
  private static final String VOTERS_PROPERTY = "controller.quorum.voters";
  private static final String BOOTSTRAP_SERVERS_PROPERTY = "controller.quorum.bootstrap.servers";

  private final String pod;
  private final Properties options = new Properties();

  /** Reads a Kafka node's properties file, which must be named {@code <pod>.properties}. */
  public NodeProperties(Path file) throws IOException {
    this.pod = file.getFileName().toString().replaceFirst("\\.properties$", "");
    try (Reader reader = Files.newBufferedReader(file)) {
      options.load(reader);
    }
  }

  public String pod() {
    return pod;
  }

  public int nodeId() {
    return Integer.parseInt(options.getProperty("node.id").trim());
  }

  /** Returns a numeric property. Kafka itself reports a value that is not a number. */
  public long longValue(String property, long defaultValue) {
    String text = options.getProperty(property, "").trim();
    return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : defaultValue;
  }

  public boolean isBroker() {
    return parseListProperty("process.roles").contains("broker");
  }

  /** Returns the log directories. The first directory holds the metadata log. */
  public List<Path> logDirectories() {
    List<Path> directories = new ArrayList<>();
    for (String option : new String[] {"metadata.log.dir", "log.dirs"}) {
      for (String directory : parseListProperty(option)) {
        directories.add(Path.of(directory));
      }
    }
    return directories;
  }

  /** Returns the address at which the other controllers reach this controller. */
  public String controllerAddress() {
    return controllerAddresses().get(pod);
  }

  /** Returns the name under which the other Kafka nodes reach this node. */
  public String host() {
    String address = isBroker() ? brokerAddress() : controllerAddress();
    // A controller outside a pod advertises the host to which it binds.
    return address == null ? bindHost() : HostAndPort.host(address);
  }

  /** Returns the host to which the first listener binds. It is empty for all interfaces. */
  public String bindHost() {
    return HostAndPort.host(parseListProperty("listeners").get(0).replaceFirst(".*://", ""));
  }

  /** Returns the addresses of the other controllers, keyed by pod name. */
  public Map<String, String> otherControllerAddresses() {
    Map<String, String> others = controllerAddresses();
    others.remove(pod);
    return others;
  }

  private Map<String, String> controllerAddresses() {
    Map<String, String> controllers = new TreeMap<>();
    allControllerAddresses().forEach(address -> controllers.put(podOf(address), address));
    return controllers;
  }

  /** Returns the addresses of all controllers, possibly with duplicates. */
  public List<String> allControllerAddresses() {
    List<String> addresses = new ArrayList<>();
    for (String voter : parseListProperty(VOTERS_PROPERTY)) {
      addresses.add(voter.substring(voter.indexOf('@') + 1));
    }
    // Also add the bootstrap servers, because after a scale-up they include controllers that are
    // not in the static voter list.
    addresses.addAll(parseListProperty(BOOTSTRAP_SERVERS_PROPERTY));
    return addresses;
  }

  /**
   * Returns whether this Kafka node was already a voter before the controller quorum was scaled up.
   */
  public boolean isOriginalVoterOfScaledUpQuorum() {
    return !parseListProperty(VOTERS_PROPERTY).isEmpty()
        && !parseListProperty(BOOTSTRAP_SERVERS_PROPERTY).isEmpty();
  }

  /**
   * Returns the config for formatting a voter of a dynamic quorum. It has bootstrap servers instead
   * of the static voter list.
   */
  public Properties propertiesWithoutStaticVoters() {
    Properties others = new Properties();
    others.putAll(options);
    others.remove(VOTERS_PROPERTY);
    others.put(
        BOOTSTRAP_SERVERS_PROPERTY, String.join(",", controllerAddresses().values()));
    return others;
  }

  /** Returns the pod name, which is the first label of the host name. */
  public static String podOf(String address) {
    return address.replaceFirst("[.:].*", "");
  }

  public Set<Integer> listenerPorts() {
    return parseListProperty("listeners").stream()
        .map(listener -> Integer.valueOf(listener.substring(listener.lastIndexOf(':') + 1)))
        .collect(Collectors.toSet());
  }

  /** Returns the bind address of the controller listener, such as {@code :9093}. */
  public String bindAddress() {
    return findListenerValue("listeners", controllerListenerName(), "://");
  }

  private String findListenerValue(String option, String listener, String separator) {
    String prefix = listener + separator;
    for (String each : parseListProperty(option)) {
      if (each.startsWith(prefix)) {
        return each.substring(prefix.length());
      }
    }
    throw new IllegalStateException(option + " has no listener " + listener);
  }

  /** Returns the name of the listener on which this node connects to controllers. */
  public String controllerListenerName() {
    return parseListProperty("controller.listener.names").get(0);
  }

  /** Returns the client config for the controller listener, with this node's credentials. */
  public Properties clientProperties() {
    return clientProperties(controllerListenerName());
  }

  /** Returns the advertised address of the inter-broker listener. */
  public String brokerAddress() {
    return findListenerValue("advertised.listeners", brokerListener(), "://");
  }

  /** Returns the client config for this broker's inter-broker listener. */
  public Properties brokerClientProperties() {
    return clientProperties(brokerListener());
  }

  public String brokerListener() {
    return options.getProperty("inter.broker.listener.name").trim();
  }

  private Properties clientProperties(String listener) {
    Properties client = new Properties();
    client.put(
        "security.protocol", findListenerValue("listener.security.protocol.map", listener, ":"));
    String prefix = "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
    for (String name : options.stringPropertyNames()) {
      if (name.startsWith("ssl.") || name.startsWith("config.providers")) {
        client.put(name, options.getProperty(name));
      }
    }
    for (String name : options.stringPropertyNames()) {
      if (name.startsWith(prefix + "ssl.")) {
        client.put(name.substring(prefix.length()), options.getProperty(name));
      }
    }
    // The config of a local broker also has the locations that MountedCertificate watches. Kafka's
    // default SSL engine factory rejects a location next to an inline key or certificate.
    if (client.containsKey("ssl.keystore.key")) {
      client.remove("ssl.keystore.location");
    }
    if (client.containsKey("ssl.truststore.certificates")) {
      client.remove("ssl.truststore.location");
    }
    // MountedCertificate needs those locations, so clients use the default factory, as in a pod.
    client.remove("ssl.engine.factory.class");
    return client;
  }

  private List<String> parseListProperty(String option) {
    List<String> items = new ArrayList<>();
    for (String item : options.getProperty(option, "").split(",")) {
      if (!item.isBlank()) {
        items.add(item.trim());
      }
    }
    return items;
  }
}
