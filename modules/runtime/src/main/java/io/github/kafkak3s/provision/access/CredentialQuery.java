package io.github.kafkak3s.provision.access;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeUserScramCredentialsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/**
 * Lists the SCRAM credentials that one broker has. Kafka's admin client cannot do that, because it
 * sends the request to any broker.
 */
final class CredentialQuery {
  private static final int TIMEOUT_MILLIS = 5_000;

  private final SSLSocketFactory sockets;
  private final String hostCheck;

  /**
   * Loads the current certificates.
   *
   * @param client the properties of a client whose security protocol is SSL
   */
  CredentialQuery(Properties client) {
    AdminClientConfig config = new AdminClientConfig(client);
    hostCheck = config.getString("ssl.endpoint.identification.algorithm");
    try (DefaultSslEngineFactory tls = new DefaultSslEngineFactory()) {
      tls.configure(config.values());
      sockets = tls.sslContext().getSocketFactory();
    }
  }

  /** Returns the credentials by user name. */
  Map<String, List<ScramCredentialInfo>> list(Node broker) throws IOException {
    DescribeUserScramCredentialsResponseData response = send(broker);
    if (response.errorCode() != Errors.NONE.code()) {
      throw new IOException(Errors.forCode(response.errorCode()).message());
    }
    Map<String, List<ScramCredentialInfo>> credentials = new TreeMap<>();
    response
        .results()
        .forEach(user -> credentials.put(
            user.user(),
            user.credentialInfos().stream()
                .map(info -> new ScramCredentialInfo(
                    ScramMechanism.fromType(info.mechanism()), info.iterations()))
                .collect(Collectors.toList())));
    return credentials;
  }

  private DescribeUserScramCredentialsResponseData send(Node broker) throws IOException {
    AbstractRequest request = new DescribeUserScramCredentialsRequest.Builder(
            new DescribeUserScramCredentialsRequestData())
        .build((short) 0);
    RequestHeader header =
        new RequestHeader(request.apiKey(), request.version(), "kafka-k3s-provisioner", 0);
    ByteBuffer body = request.serializeWithHeader(header);
    ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + body.remaining());
    try (Socket plain = new Socket();
        Socket socket = connect(plain, broker)) {
      socket.getOutputStream().write(frame.putInt(body.remaining()).put(body).array());
      DataInputStream in = new DataInputStream(socket.getInputStream());
      byte[] response = new byte[in.readInt()];
      in.readFully(response);
      return (DescribeUserScramCredentialsResponseData)
          AbstractResponse.parseResponse(ByteBuffer.wrap(response), header).data();
    }
  }

  private Socket connect(Socket plain, Node broker) throws IOException {
    plain.connect(new InetSocketAddress(broker.host(), broker.port()), TIMEOUT_MILLIS);
    plain.setSoTimeout(TIMEOUT_MILLIS);
    plain.setTcpNoDelay(true);
    SSLSocket socket = (SSLSocket) sockets.createSocket(plain, broker.host(), broker.port(), true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm(hostCheck);
    socket.setSSLParameters(parameters);
    return socket;
  }
}
