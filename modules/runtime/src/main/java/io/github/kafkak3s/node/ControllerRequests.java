package io.github.kafkak3s.node;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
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
 * Sends single requests to a controller. Kafka's admin client cannot be used, because it starts
 * with DescribeCluster, which controllers reject below metadata version 3.7 (KIP-919).
 */
final class ControllerRequests {
  private ControllerRequests() {}

  /**
   * Sends a request with this node's credentials, and returns the response.
   *
   * @throws IOException if the connection fails or the response contains an error
   */
  static ApiMessage send(NodeProperties node, String address, AbstractRequest request)
      throws IOException {
    RequestHeader header = new RequestHeader(request.apiKey(), request.version(), "format", 0);
    ByteBuffer body = request.serializeWithHeader(header);
    ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + body.remaining());
    try (Socket plain = new Socket();
        Socket socket = wrapInTlsIfConfigured(
            ControllerHandshake.connect(plain, address),
            address,
            new AdminClientConfig(node.clientProperties()))) {
      socket.getOutputStream().write(frame.putInt(body.remaining()).put(body).array());
      DataInputStream in = new DataInputStream(socket.getInputStream());
      AbstractResponse response =
          AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
      for (Errors error : response.errorCounts().keySet()) {
        if (error != Errors.NONE) {
          throw new IOException(error.name());
        }
      }
      return response.data();
    } catch (RuntimeException e) {
      throw new IOException(e);
    }
  }

  private static Socket wrapInTlsIfConfigured(
      Socket plain, String address, AdminClientConfig options) throws IOException {
    if (options.getString("security.protocol").equals("PLAINTEXT")) {
      return plain;
    }
    try (DefaultSslEngineFactory tls = new DefaultSslEngineFactory()) {
      tls.configure(options.values());
      SSLSocketFactory sockets = tls.sslContext().getSocketFactory();
      SSLSocket socket = (SSLSocket)
          sockets.createSocket(plain, ControllerHandshake.host(address), plain.getPort(), true);
      SSLParameters checks = socket.getSSLParameters();
      checks.setEndpointIdentificationAlgorithm(
          options.getString("ssl.endpoint.identification.algorithm"));
      socket.setSSLParameters(checks);
      return socket;
    }
  }
}
