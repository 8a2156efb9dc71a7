package io.github.kafkak3s.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/**
 * An SSL engine factory (KIP-519) that reloads {@code tls.crt}, {@code tls.key} and {@code ca.crt}
 * for new connections when the certificate changes. It reads them from {@code lab.tls.directory}.
 */
public final class RenewingSslEngineFactory implements SslEngineFactory {
  private Map<String, ?> configs;
  private Path directory;
  private FileTime read;
  private DefaultSslEngineFactory current;

  @Override
  public void configure(Map<String, ?> all) {
    configs = all;
    directory = Path.of(all.get("lab.tls.directory").toString());
    reloadFactoryIfChanged();
  }

  private synchronized DefaultSslEngineFactory reloadFactoryIfChanged() {
    try {
      FileTime written = Files.getLastModifiedTime(directory.resolve("tls.crt"));
      if (!written.equals(read)) {
        Map<String, Object> values = new HashMap<>(configs);
        values.put("ssl.keystore.type", "PEM");
        values.put("ssl.keystore.certificate.chain", readPemFile("tls.crt"));
        values.put("ssl.keystore.key", readPemFile("tls.key"));
        values.put("ssl.truststore.type", "PEM");
        values.put("ssl.truststore.certificates", readPemFile("ca.crt"));
        DefaultSslEngineFactory next = new DefaultSslEngineFactory();
        next.configure(values);
        current = next;
        read = written;
      }
      return current;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Password readPemFile(String name) throws IOException {
    return new Password(Files.readString(directory.resolve(name)));
  }

  @Override
  public SSLEngine createClientSslEngine(String host, int port, String endpointIdentification) {
    return reloadFactoryIfChanged().createClientSslEngine(host, port, endpointIdentification);
  }

  @Override
  public SSLEngine createServerSslEngine(String host, int port) {
    return reloadFactoryIfChanged().createServerSslEngine(host, port);
  }

  @Override
  public boolean shouldBeRebuilt(Map<String, Object> next) {
    return false;
  }

  @Override
  public Set<String> reconfigurableConfigs() {
    return Set.of();
  }

  @Override
  public KeyStore keystore() {
    return reloadFactoryIfChanged().keystore();
  }

  @Override
  public KeyStore truststore() {
    return reloadFactoryIfChanged().truststore();
  }

  @Override
  public void close() {}
}
