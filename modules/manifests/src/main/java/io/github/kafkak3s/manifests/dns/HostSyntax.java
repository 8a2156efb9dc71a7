package io.github.kafkak3s.manifests.dns;

import java.util.Locale;
import java.util.Set;

/** Classifies a host by its syntax, without resolving it. */
public enum HostSyntax {
  /** A loopback host: {@code localhost}, {@code 127.0.0.1} or {@code ::1}. */
  LOOPBACK,
  /**
   * A wildcard address, {@code 0.0.0.0} or {@code ::}. Servers can bind to it, but other pods
   * cannot connect to it.
   */
  WILDCARD,
  IPV4,
  IPV6,
  /** Any other host name, including the empty string. */
  NAME;

  /** The loopback names that the kubelet writes into every pod's {@code /etc/hosts}. */
  private static final Set<String> LOOPBACK_NAMES =
      Set.of("localhost", "ip6-localhost", "ip6-loopback");

  /** Classifies a host. An IPv6 address must be given without brackets. */
  public static HostSyntax classify(String host) {
    if (host.indexOf(':') >= 0) {
      return ofIpv6(host);
    }
    if (isIpv4(host)) {
      return host.startsWith("127.") ? LOOPBACK : host.equals("0.0.0.0") ? WILDCARD : IPV4;
    }
    String name = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
    return LOOPBACK_NAMES.contains(name.toLowerCase(Locale.ROOT)) ? LOOPBACK : NAME;
  }

  /**
   * Returns the host part of an address such as {@code kafka-0.kafka:9093} or {@code [::1]:9093}.
   */
  public static String withoutPort(String server) {
    int end = server.lastIndexOf(':');
    String host = end < 0 ? server : server.substring(0, end);
    return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
  }

  /** Returns whether a host is a loopback name or address. */
  public static boolean isLoopback(String host) {
    return classify(host) == LOOPBACK;
  }

  public static boolean isIpAddress(String host) {
    return host.indexOf(':') >= 0 || isIpv4(host);
  }

  /**
   * Returns whether a host is an IPv4 address. Like Java, this accepts one to four numeric parts,
   * so {@code 127.1} is valid.
   */
  private static boolean isIpv4(String host) {
    int points = 0;
    char last = '.';
    for (int i = 0; i < host.length(); i++) {
      char c = host.charAt(i);
      if (c == '.' ? last == '.' : c < '0' || c > '9') {
        return false;
      }
      points += c == '.' ? 1 : 0;
      last = c;
    }
    return last != '.' && points < 4;
  }

  private static HostSyntax ofIpv6(String host) {
    String address = host.indexOf('%') < 0 ? host : host.substring(0, host.indexOf('%'));
    if (address.indexOf('.') >= 0) {
      // An IPv4-mapped IPv6 address, such as ::ffff:127.0.0.1.
      HostSyntax mapped = classify(address.substring(address.lastIndexOf(':') + 1));
      return mapped == LOOPBACK ? LOOPBACK : IPV6;
    }
    String written = address.replace(":", "").replace("0", "");
    return written.isEmpty()
        ? WILDCARD
        : written.equals("1") && address.endsWith("1") ? LOOPBACK : IPV6;
  }

  /**
   * Returns whether a DNS name in a certificate matches a host. A wildcard matches exactly the
   * first label (RFC 6125, section 6.4.3).
   */
  public static boolean certificateNameMatches(String name, String host) {
    String bare = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
    int dot = bare.indexOf('.');
    return name.equals(bare)
        || name.startsWith("*.") && dot > 0 && name.substring(1).equals(bare.substring(dot));
  }
}
