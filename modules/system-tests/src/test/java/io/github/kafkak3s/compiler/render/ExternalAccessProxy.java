package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.loopback.BareNode;
import io.github.kafkak3s.loopback.GeneratedCluster;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Simulates external access to a K3s cluster. It listens on the ports of the generated NodePort and
 * LoadBalancer Services and of Traefik, and forwards connections to the selected pods. One loopback
 * address represents all Kubernetes nodes.
 */
final class ExternalAccessProxy implements AutoCloseable {
  /**
   * The port of Traefik's {@code websecure} entry point. K3s uses 443, which would require root.
   */
  static final int TRAEFIK_WEBSECURE_PORT = 8443;

  private static final String ADDRESS = "127.201.0.1";
  private static final String POD_NAME_LABEL = "statefulset.kubernetes.io/pod-name";

  /** The maximum size of the first TLS record, including its header. */
  private static final int MAX_CLIENT_HELLO_BYTES = (1 << 14) + 5;

  /**
   * The offset of the session ID in a ClientHello. It follows the record header, the handshake
   * header, the version and the random bytes.
   */
  private static final int SESSION_ID_OFFSET = 5 + 4 + 2 + 32;

  private final GeneratedCluster cluster;
  private final Map<String, Integer> ports = new HashMap<>();
  private final Map<String, Target> services = new HashMap<>();
  private final List<ServerSocket> serverSockets = new ArrayList<>();

  /** A target port on any of the given pods. */
  private record Target(Collection<BareNode> pods, int port) {}

  /** Chooses the target of a connection, reading the TLS ClientHello if necessary. */
  private interface Router {
    Target selectTarget(InputStream clientHello) throws IOException;
  }

  /** Opens the external ports of a cluster. */
  ExternalAccessProxy(GeneratedCluster cluster) throws IOException {
    this.cluster = cluster;
    for (YamlNode set : cluster.objectsOfKind("StatefulSet")) {
      YamlNode container = set.itemsAt("spec", "template", "spec", "containers").get(0);
      for (YamlNode port : container.itemsAt("ports")) {
        ports.put(port.textAt("name"), Integer.parseInt(port.textAt("containerPort")));
      }
    }
    for (YamlNode service : cluster.objectsOfKind("Service")) {
      for (YamlNode port : service.itemsAt("spec", "ports")) {
        Target target = new Target(podsSelectedBy(service), ports.get(port.textAt("targetPort")));
        services.put(service.textAt("metadata", "name") + ":" + port.textAt("port"), target);
        switch (service.textAt("spec", "type")) {
          case "NodePort" -> listenOnPort(port.textAt("nodePort"), greeting -> target);
          case "LoadBalancer" -> listenOnPort(port.textAt("port"), greeting -> target);
          default -> {
            // Other Service types are not reachable externally.
          }
        }
      }
    }
    for (YamlNode routes : cluster.objectsOfKind("IngressRouteTCP")) {
      if (routes.textAt("spec", "entryPoints", "0").equals("websecure")
          && routes.textAt("spec", "tls", "passthrough").equals("true")) {
        listenOnPort(
            Integer.toString(TRAEFIK_WEBSECURE_PORT),
            greeting -> findRouteTarget(routes, sniHostName(greeting)));
      }
    }
  }

  /** Returns the pod that a Service selects by name, or all pods if it has no pod name selector. */
  private Collection<BareNode> podsSelectedBy(YamlNode service) {
    String pod = service.textAt("spec", "selector", POD_NAME_LABEL);
    return pod.isEmpty() ? cluster.nodesByPodName().values() : List.of(cluster.node(pod));
  }

  private Target findRouteTarget(YamlNode routes, String name) throws IOException {
    for (YamlNode route : routes.itemsAt("spec", "routes")) {
      if (route.textAt("match").equals("HostSNI(`" + name + "`)")) {
        YamlNode service = route.itemsAt("services").get(0);
        return services.get(service.textAt("name") + ":" + service.textAt("port"));
      }
    }
    throw new IOException("no route for " + name);
  }

  /** Returns the SNI host name from a ClientHello (RFC 8446 section 4.1.2, RFC 6066 section 3). */
  private static String sniHostName(InputStream clientHello) throws IOException {
    DataInputStream in = new DataInputStream(clientHello);
    in.skipNBytes(SESSION_ID_OFFSET);
    in.skipNBytes(in.readUnsignedByte());
    in.skipNBytes(in.readUnsignedShort());
    in.skipNBytes(in.readUnsignedByte());
    in.readUnsignedShort();
    for (int extension = in.readUnsignedShort(); extension != 0; ) {
      in.skipNBytes(in.readUnsignedShort());
      extension = in.readUnsignedShort();
    }
    // Skip the extension length, the list length and the name type.
    in.skipNBytes(5);
    return new String(in.readNBytes(in.readUnsignedShort()), StandardCharsets.US_ASCII);
  }

  /**
   * Returns a hosts file for an external client, which maps the given names to the proxy address.
   */
  List<String> hostsFileLines(String... names) {
    return List.of(ADDRESS + " " + String.join(" ", names));
  }

  private void listenOnPort(String port, Router router) throws IOException {
    ServerSocket door =
        new ServerSocket(Integer.parseInt(port), 50, InetAddress.getByName(ADDRESS));
    serverSockets.add(door);
    runInBackground(() -> {
      while (true) {
        Socket client = door.accept();
        runInBackground(() -> forward(client, router));
      }
    });
  }

  private static void forward(Socket client, Router router) throws IOException {
    try (client) {
      InputStream in = new BufferedInputStream(client.getInputStream());
      in.mark(MAX_CLIENT_HELLO_BYTES);
      Target target = router.selectTarget(in);
      in.reset();
      try (Socket broker = connect(target)) {
        runInBackground(() -> pipeAndClose(in, client, broker));
        pipeAndClose(broker.getInputStream(), broker, client);
      }
    }
  }

  private static Socket connect(Target target) throws IOException {
    IOException refusal = new IOException("no pod");
    for (BareNode pod : target.pods()) {
      try {
        return new Socket(pod.address(), target.port());
      } catch (IOException e) {
        // The pod is down, so try the next pod, as kube-proxy and a retrying client would.
        refusal = e;
      }
    }
    throw refusal;
  }

  private static void pipeAndClose(InputStream in, Socket from, Socket to) throws IOException {
    try (from;
        to) {
      OutputStream out = to.getOutputStream();
      in.transferTo(out);
    }
  }

  private interface IoTask {
    void run() throws IOException;
  }

  private static void runInBackground(IoTask work) {
    Thread thread = new Thread(
        () -> {
          try {
            work.run();
          } catch (IOException e) {
            // Either peer closed the connection, or the test closed the listening socket.
          }
        },
        "door");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() throws IOException {
    for (ServerSocket door : serverSockets) {
      door.close();
    }
  }
}
