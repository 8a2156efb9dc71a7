package io.github.kafkak3s.node.common;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/** The HTTP port of the agents, which is the same in every Kafka pod of a cluster. */
public final class AgentPort {

  private static final int TIMEOUT_MILLIS = 2_000;
  private static final int MAX_PAGE_BYTES = 4 << 20;

  private AgentPort() {}

  /** Returns the port, or empty if the pod's defaults version has none. */
  public static OptionalInt number() {
    String port = Objects.toString(System.getenv("USAGE_PORT"), "");
    return port.matches("[0-9]{1,5}")
        ? OptionalInt.of(Integer.parseInt(port))
        : OptionalInt.empty();
  }

  /**
   * Reads a page that another agent has {@linkplain Reports#addPage published}.
   *
   * @param host the name under which the other Kafka nodes reach the pod
   * @return empty if the agent has no such page, as in an earlier release
   * @throws IOException if the agent does not respond, or if another pod has its address
   */
  public static Optional<String> fetch(String host, String page) throws IOException {
    int port = number().orElseThrow(() -> new IOException("The agents have no port"));
    String text = get(host, port, page, TIMEOUT_MILLIS);
    if (!text.startsWith(page + " ")) {
      return Optional.empty();
    }
    String header = header(host, page);
    if (!text.startsWith(header)) {
      throw new IOException("Another pod has the address of " + host);
    }
    return Optional.of(text.substring(header.length()));
  }

  /** Returns an empty text if the agent has no such page, or does not respond. */
  public static String fetchOrEmpty(String host, String page) {
    try {
      return fetch(host, page).orElse("");
    } catch (IOException e) {
      return "";
    }
  }

  /** Returns an agent's whole response. The empty path has the metrics. */
  public static String get(String host, int port, String path, int timeoutMillis)
      throws IOException {
    URLConnection connection = URI.create("http://" + host + ":" + port + "/" + path)
        .toURL()
        .openConnection(Proxy.NO_PROXY);
    connection.setConnectTimeout(timeoutMillis);
    connection.setReadTimeout(timeoutMillis);
    try (InputStream body = connection.getInputStream()) {
      String text = new String(body.readNBytes(MAX_PAGE_BYTES), StandardCharsets.US_ASCII);
      if (text.length() != connection.getContentLength()) {
        throw new IOException("The response of " + host + " is incomplete");
      }
      return text;
    }
  }

  /** Returns the first line of a page. Pods can swap their IP addresses when they restart. */
  static String header(String host, String page) {
    return page + " " + host + "\n";
  }
}
