package io.github.kafkak3s.node;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Properties;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/**
 * A connection to one listener of one Kafka node. It is opened by the first request, and opened
 * again after a failure, with the certificate files as they are then. Not thread-safe.
 *
 * <p>Kafka's admin client cannot be used instead. It sends requests to any broker, including a
 * broker that has just failed, and it starts with DescribeCluster, which controllers reject below
 * metadata version 3.7 (KIP-919).
 */
final class NodeConnection implements Closeable {
  private static final String CLIENT_ID = "kafka-k3s-node";

  private final String address;
  private final Properties client;
  private Socket plain;
  private Socket socket;

  /**
   * Creates a connection without opening it.
   *
   * @param client the client config for the listener, with this node's credentials
   */
  NodeConnection(String address, Properties client) {
    this.address = address;
    this.client = client;
  }

  /**
   * Sends a request and returns the response.
   *
   * @throws IOException if the connection fails or the response contains an error
   */
  ApiMessage send(AbstractRequest request) throws IOException {
    AbstractResponse response = exchange(request);
    for (Errors error : response.errorCounts().keySet()) {
      if (error != Errors.NONE) {
        throw new IOException(error.name());
      }
    }
    return response.data();
  }

  /** Sends a request and returns the response, even if the response contains errors. */
  ApiMessage sendIgnoringErrors(AbstractRequest request) throws IOException {
    return exchange(request).data();
  }

  private AbstractResponse exchange(AbstractRequest request) throws IOException {
    boolean isComplete = false;
    try {
      if (socket == null) {
        plain = new Socket();
        socket = wrapInTlsIfConfigured(ControllerHandshake.connect(plain, address));
      }
      RequestHeader header = new RequestHeader(request.apiKey(), request.version(), CLIENT_ID, 0);
      ByteBuffer body = request.serializeWithHeader(header);
      ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + body.remaining());
      socket.getOutputStream().write(frame.putInt(body.remaining()).put(body).array());
      AbstractResponse response = AbstractResponse.parseResponse(readFrame(), header);
      isComplete = true;
      return response;
    } catch (RuntimeException e) {
      throw new IOException(e);
    } finally {
      if (!isComplete) {
        close();
      }
    }
  }

  private ByteBuffer readFrame() throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    try {
      return ByteBuffer.wrap(in.readNBytes(in.readInt()));
    } catch (EOFException e) {
      throw new IOException("the connection was closed", e);
    }
  }

  private Socket wrapInTlsIfConfigured(Socket connected) throws IOException {
    if (client.getProperty("security.protocol").equals("PLAINTEXT")) {
      return connected;
    }
    AdminClientConfig options = new AdminClientConfig(client);
    try (DefaultSslEngineFactory tls = new DefaultSslEngineFactory()) {
      tls.configure(options.values());
      SSLSocketFactory sockets = tls.sslContext().getSocketFactory();
      SSLSocket secure = (SSLSocket) sockets.createSocket(
          connected, ControllerHandshake.host(address), connected.getPort(), true);
      SSLParameters checks = secure.getSSLParameters();
      checks.setEndpointIdentificationAlgorithm(
          options.getString("ssl.endpoint.identification.algorithm"));
      secure.setSSLParameters(checks);
      return secure;
    }
  }

  /** Closes the TCP socket without a TLS alert, which could block if the node has failed. */
  @Override
  public void close() {
    try {
      if (plain != null) {
        plain.close();
      }
    } catch (IOException e) {
      // The socket is released anyway.
    }
    plain = null;
    socket = null;
  }
}
