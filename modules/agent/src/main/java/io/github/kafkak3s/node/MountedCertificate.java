package io.github.kafkak3s.node;

import io.github.kafkak3s.node.tls.CertificateFiles;
import io.github.kafkak3s.node.tls.PemCertificate;
import java.security.KeyStore;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.security.auth.SslEngineFactory;

/**
 * An SSL engine factory (KIP-519) that uses the currently mounted certificate for each new
 * connection, so that renewing a certificate needs no restart.
 *
 * <p>{@code ssl.keystore.location} is the directory with {@code tls.crt} and {@code tls.key}.
 * {@code ssl.truststore.location} is the PEM file with the CA certificates.
 */
public final class MountedCertificate implements SslEngineFactory {
  private Map<String, ?> options;
  private CertificateFiles files;
  private PemCertificate used;
  private SslEngineFactory engines;

  @Override
  public synchronized void configure(Map<String, ?> all) {
    options = all;
    files = CertificateFiles.watcherFor(all);
    currentEngineFactory();
  }

  private synchronized SslEngineFactory currentEngineFactory() {
    PemCertificate now = files.latestValidCertificate();
    if (!now.equals(used)) {
      engines = now.createEngineFactory(options);
      used = now;
    }
    return engines;
  }

  @Override
  public SSLEngine createClientSslEngine(String host, int port, String identification) {
    return currentEngineFactory().createClientSslEngine(host, port, identification);
  }

  @Override
  public SSLEngine createServerSslEngine(String host, int port) {
    return currentEngineFactory().createServerSslEngine(host, port);
  }

  @Override
  public KeyStore keystore() {
    return currentEngineFactory().keystore();
  }

  @Override
  public KeyStore truststore() {
    return currentEngineFactory().truststore();
  }

  /**
   * Returns an empty set, because certificates are changed through the mounted files, not through
   * {@code kafka-configs}.
   */
  @Override
  public Set<String> reconfigurableConfigs() {
    return Set.of();
  }

  @Override
  public boolean shouldBeRebuilt(Map<String, Object> next) {
    return false;
  }

  @Override
  public void close() {
    // There is nothing to close, because open connections keep using their SSL engines.
  }
}
