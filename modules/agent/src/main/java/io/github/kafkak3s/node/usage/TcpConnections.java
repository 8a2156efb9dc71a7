package io.github.kafkak3s.node.usage;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the pod's TCP connections from Linux, because Kafka has no metric for client addresses. */
final class TcpConnections {
  /** Matches an established connection. The groups are the local port and the remote address. */
  private static final Pattern ESTABLISHED =
      Pattern.compile(" *\\d+: \\p{XDigit}+:(\\p{XDigit}{4}) (\\p{XDigit}+):\\p{XDigit}{4} 01 ");

  private TcpConnections() {}

  /**
   * Counts the connections to the given ports by remote address, including those that Kafka has not
   * accepted yet.
   *
   * @param tables the directory {@code /proc/net}
   */
  static Map<String, Long> countByAddress(Path tables, Set<Integer> ports) {
    Map<String, Long> counts = new HashMap<>();
    for (String table : List.of("tcp", "tcp6")) {
      try (BufferedReader reader = Files.newBufferedReader(tables.resolve(table))) {
        for (String line = reader.readLine(); line != null; line = reader.readLine()) {
          Matcher row = ESTABLISHED.matcher(line);
          if (row.lookingAt() && ports.contains(Integer.parseInt(row.group(1), 16))) {
            counts.merge(parseAddress(row.group(2)), 1L, Long::sum);
          }
        }
      } catch (IOException e) {
        // A kernel without IPv6 has only one table, and other operating systems have none.
      }
    }
    return counts;
  }

  /** Parses an address that is printed as 32-bit words in the machine's byte order. */
  private static String parseAddress(String hex) throws UnknownHostException {
    ByteBuffer bytes = ByteBuffer.allocate(hex.length() / 2).order(ByteOrder.nativeOrder());
    for (int i = 0; i < hex.length(); i += 8) {
      bytes.putInt(Integer.parseUnsignedInt(hex.substring(i, i + 8), 16));
    }
    return InetAddress.getByAddress(bytes.array()).getHostAddress();
  }
}
