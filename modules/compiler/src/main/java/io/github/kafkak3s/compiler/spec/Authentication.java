package io.github.kafkak3s.compiler.spec;

import java.util.Locale;

/** How clients authenticate. */
public enum Authentication {
  /** No authentication. Any client that can connect has full access. */
  NONE,
  /** User name and password. The cluster stores a salted hash (RFC 7677). */
  SCRAM_SHA_512,
  /** A client certificate signed by the same CA as the brokers' certificate. */
  MUTUAL_TLS,
  /** A token from an OpenID Connect provider. */
  OAUTH;

  /** Returns the value as written in kafka.yaml, such as {@code mutual-tls}. */
  public String yamlValue() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
