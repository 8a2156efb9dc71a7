package io.github.kafkak3s.node.common;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;

/** Splits and tests addresses of the form {@code host:port}. */
public final class HostAndPort {
  private HostAndPort() {}

  public static String host(String address) {
    return address.substring(0, address.lastIndexOf(':'));
  }

  /** Tries a connection. The peer's kernel completes the handshake, however busy its JVM is. */
  public static boolean isOpen(String host, int port, int timeoutMillis) {
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(new InetSocketAddress(host, port), timeoutMillis);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  public static int port(String address) {
    return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
  }
}
