package io.github.kafkak3s.restarter;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Reads the certificate that a listener presents. It trusts no server, so no handshake completes.
 */
final class ServedCertificate implements X509TrustManager {
  private static final int TIMEOUT_MILLIS = 5_000;

  private List<X509Certificate> chain = List.of();

  private ServedCertificate() {}

  /** Returns the certificate of a listener, followed by its chain. */
  static List<X509Certificate> fetch(String address, int port)
      throws IOException, GeneralSecurityException {
    ServedCertificate recorder = new ServedCertificate();
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {recorder}, null);
    try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket()) {
      socket.connect(new InetSocketAddress(address, port), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.startHandshake();
    } catch (IOException e) {
      if (recorder.chain.isEmpty()) {
        throw e;
      }
    }
    return recorder.chain;
  }

  @Override
  public void checkServerTrusted(X509Certificate[] presented, String authType)
      throws CertificateException {
    chain = List.of(presented);
    throw new CertificateException("The restarter only reads the certificate");
  }

  @Override
  public void checkClientTrusted(X509Certificate[] presented, String authType)
      throws CertificateException {
    throw new CertificateException("The restarter accepts no clients");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
