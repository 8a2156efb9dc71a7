package io.github.kafkak3s.tasks;

import java.io.IOException;
import java.io.Reader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * A fake {@code kubectl port-forward} that forwards to a local address instead of a pod. It prints
 * the same output as kubectl and fails the same way when the pod is gone.
 */
final class KubectlStandIn {
  private KubectlStandIn() {}

  /**
   * Forwards connections until the process is killed or a connection fails.
   *
   * @param args a file with the address of each pod, followed by kubectl's arguments: options,
   *     {@code port-forward}, options, {@code pod/<name>} and {@code :<port>}
   */
  public static void main(String[] args) throws IOException {
    String pod = args[args.length - 2].replace("pod/", "");
    String port = args[args.length - 1].replace(":", "");
    Properties pods = new Properties();
    try (Reader file = Files.newBufferedReader(Path.of(args[0]))) {
      pods.load(file);
    }
    String[] address = pods.getProperty(pod).split(":");
    try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      System.out.printf(
          "Forwarding from 127.0.0.1:%d -> %s%n", Integer.valueOf(server.getLocalPort()), port);
      while (true) {
        Socket client = server.accept();
        System.out.println("Handling connection for " + server.getLocalPort());
        Socket broker = new Socket(address[0], Integer.parseInt(address[1]));
        copyBetweenSockets(client, broker);
        copyBetweenSockets(broker, client);
      }
    } catch (IOException e) {
      System.err.println("error: lost connection to pod");
      System.exit(1);
    }
  }

  private static void copyBetweenSockets(Socket from, Socket to) {
    Thread thread = new Thread(() -> {
      try (from;
          to) {
        from.getInputStream().transferTo(to.getOutputStream());
      } catch (IOException e) {
        // The client or the broker closed the connection, so there is nothing left to forward.
      }
    });
    thread.setDaemon(true);
    thread.start();
  }
}
