package io.github.kafkak3s.brokers.local;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Optional;

/**
 * A set of loopback addresses reserved for one run. A run holds the reservation by listening on the
 * first address.
 *
 * <p>Linux routes all of 127.0.0.0/8, so each run gets its own {@code 127.a.b.*} block. macOS only
 * routes addresses aliased to the loopback interface, so runs there always start at 127.0.0.11.
 */
final class LoopbackAddresses implements AutoCloseable {
  /**
   * The port on which a run listens to reserve its address block. It differs from common Kafka
   * ports such as 29092, which bundles and containers use, and is below the ephemeral port range.
   */
  private static final int RESERVATION_PORT = 20_479;

  private static final int ADDRESS_BLOCK_COUNT = 64_000;
  private static final int FIRST_POD_OCTET = 11;
  private static final int MAX_PODS = 100;

  private final String prefix;
  private final boolean isBlock;
  private final ServerSocket claim;

  private LoopbackAddresses(String prefix, boolean isBlock, ServerSocket claim) {
    this.prefix = prefix;
    this.isBlock = isBlock;
    this.claim = claim;
  }

  /**
   * Reserves addresses for the given number of pods.
   *
   * @throws LocalException if the addresses are unavailable; the message explains how to add them
   */
  static LoopbackAddresses reserve(int pods) throws LocalException {
    if (pods > MAX_PODS) {
      throw new LocalException("The cluster has " + pods + " pods, but at most " + MAX_PODS
          + " can run on one machine.");
    }
    int start = (int) (ProcessHandle.current().pid() % ADDRESS_BLOCK_COUNT);
    if (!canBind(addressPrefixOf(start) + FIRST_POD_OCTET, 0)) {
      return reserveFixedAddresses(pods);
    }
    for (int i = 0; i < ADDRESS_BLOCK_COUNT; i++) {
      String prefix = addressPrefixOf((start + i) % ADDRESS_BLOCK_COUNT);
      Optional<ServerSocket> socket = tryBind(prefix + FIRST_POD_OCTET, RESERVATION_PORT);
      if (socket.isPresent()) {
        return new LoopbackAddresses(prefix, true, socket.get());
      }
    }
    throw new LocalException(
        "No loopback addresses can be reserved, because other processes listen on port "
            + RESERVATION_PORT + ". Stop those processes.");
  }

  private static LoopbackAddresses reserveFixedAddresses(int pods) throws LocalException {
    String prefix = "127.0.0.";
    StringBuilder commands = new StringBuilder();
    for (int pod = 0; pod < pods; pod++) {
      String address = prefix + (FIRST_POD_OCTET + pod);
      if (!canBind(address, 0)) {
        commands.append("\n  sudo ifconfig lo0 alias ").append(address).append(" up");
      }
    }
    if (commands.length() > 0) {
      throw new LocalException("Each pod needs its own loopback address, and this machine does"
          + " not have all of them. Add them until the next reboot (on macOS):" + commands);
    }
    ServerSocket socket = tryBind(prefix + FIRST_POD_OCTET, RESERVATION_PORT)
        .orElseThrow(
            () -> new LocalException("The loopback addresses from " + prefix + FIRST_POD_OCTET
                + " are used by another run on this machine (port " + RESERVATION_PORT
                + " is in use). Wait until that run has finished."));
    return new LoopbackAddresses(prefix, false, socket);
  }

  private static String addressPrefixOf(int block) {
    // Start at 127.1.0.*, because lower addresses are often assigned manually.
    return "127." + (block + 256 >> 8) + "." + (block & 255) + ".";
  }

  static Optional<ServerSocket> tryBind(String address, int port) {
    try {
      return Optional.of(new ServerSocket(port, 1, InetAddress.getByName(address)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns whether a port can be bound. With port 0, this tests whether the address exists. */
  static boolean canBind(String address, int port) {
    Optional<ServerSocket> socket = tryBind(address, port);
    socket.ifPresent(LoopbackAddresses::close);
    return socket.isPresent();
  }

  static void close(ServerSocket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // A failure to close is harmless.
    }
  }

  /** Returns the address of the n-th pod, counted from 0. */
  String podAddress(int number) {
    return prefix + (FIRST_POD_OCTET + number);
  }

  /**
   * Returns the address that {@code localhost} resolves to in the n-th pod. No other pod resolves a
   * name to this address. If the run has no address block of its own, as on macOS, returns the
   * pod's regular address.
   */
  String localhostAddress(int number) {
    return prefix + (FIRST_POD_OCTET + number + (isBlock ? MAX_PODS : 0));
  }

  @Override
  public void close() {
    close(claim);
  }
}
