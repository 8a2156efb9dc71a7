package io.github.kafkak3s.node.peers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/**
 * Queries one DNS server through the JDK's DNS client. Unlike {@link java.net.InetAddress}, that
 * client ignores the hosts file, and distinguishes an unknown name from a failed query.
 */
public final class DnsServer {
  private static final String TIMEOUT_MILLIS = "1000";

  private final String address;

  /** Creates a client for an address such as {@code 10.43.0.10} or {@code [::1]:5353}. */
  public DnsServer(String address) {
    this.address = address;
  }

  /**
   * Returns the first server in a {@code resolv.conf}, which is the cluster's DNS Service. Further
   * servers come from a pod's {@code dnsConfig}, and do not know the names of pods.
   */
  public static DnsServer firstIn(Path resolvConf) throws IOException {
    for (String line : Files.readAllLines(resolvConf)) {
      String[] words = line.strip().split("\\s+");
      if (words.length > 1 && words[0].equals("nameserver")) {
        return new DnsServer(words[1].contains(":") ? "[" + words[1] + "]" : words[1]);
      }
    }
    throw new IOException(resolvConf + " has no nameserver");
  }

  String address() {
    return address;
  }

  /**
   * Returns the sorted IPv4 addresses of a fully qualified name, or else its IPv6 addresses. The
   * list is empty if the server answers that the name has no address.
   *
   * @throws IOException if the server is silent or reports an error
   */
  List<String> lookUp(String host) throws IOException {
    try {
      List<String> addresses = query(host, "A");
      return addresses.isEmpty() ? query(host, "AAAA") : addresses;
    } catch (NameNotFoundException e) {
      return List.of();
    } catch (NamingException e) {
      throw new IOException(e.toString(), e);
    }
  }

  // Each query has a new socket. Otherwise, connection tracking would send every query to the same
  // CoreDNS pod, even if that pod is lost. JNDI is safe here, because the DNS provider returns
  // records as text, and deserializes nothing.
  @SuppressWarnings("BanJNDI")
  private List<String> query(String host, String type) throws NamingException {
    Properties options = new Properties();
    options.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
    options.put(Context.PROVIDER_URL, "dns://" + address);
    options.put("com.sun.jndi.dns.timeout.initial", TIMEOUT_MILLIS);
    options.put("com.sun.jndi.dns.timeout.retries", "1");
    DirContext context = new InitialDirContext(options);
    try {
      Attribute records = context.getAttributes(host, new String[] {type}).get(type);
      List<String> addresses = new ArrayList<>();
      if (records != null) {
        Collections.list(records.getAll()).forEach(record -> addresses.add(record.toString()));
      }
      Collections.sort(addresses);
      return addresses;
    } finally {
      context.close();
    }
  }
}
