package io.github.kafkak3s.forward;

import java.io.IOException;
import java.io.Reader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** Connects to brokers through forwarded ports, using TLS if it is configured. */
record BrokerConnector(Optional<SSLContext> tls) {
  /**
   * Creates a connection factory from client settings.
   *
   * @param file a properties file with the client's {@code ssl.*} settings. The file is empty if
   *     the brokers do not use TLS
   */
  static BrokerConnector fromPropertiesFile(Path file) throws IOException {
    Properties options = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      options.load(reader);
    }
    if (options.isEmpty()) {
      return new BrokerConnector(Optional.empty());
    }
    options.put(
        "bootstrap.servers",
        "localhost:9092"); // AdminClientConfig requires bootstrap.servers, but the value is never
    // used.
    try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
      factory.configure(new AdminClientConfig(options).values());
      return new BrokerConnector(Optional.of(factory.sslContext()));
    }
  }

  /**
   * Connects to a local port.
   *
   * @param host the host name to verify against the broker's certificate
   */
  Socket connect(int port, String host) throws IOException {
    Socket plain = new Socket(InetAddress.getLoopbackAddress(), port);
    if (tls.isEmpty()) {
      return plain;
    }
    try {
      SSLSocket socket =
          (SSLSocket) tls.get().getSocketFactory().createSocket(plain, host, port, true);
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
      socket.startHandshake();
      return socket;
    } catch (IOException e) {
      plain.close();
      throw e;
    }
  }
}
