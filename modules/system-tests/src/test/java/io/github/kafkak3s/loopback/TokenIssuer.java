package io.github.kafkak3s.loopback;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.security.auth.x500.X500Principal;

/**
 * A minimal OpenID Connect provider on the loopback address, with its own CA. The token endpoint
 * accepts the same secret for every client.
 */
public final class TokenIssuer implements AutoCloseable {
  /** The client secret shared by all clients. */
  public static final String CLIENT_SECRET = "known-to-the-issuer";

  private static final String KEY_STORE_PASSWORD = "of the test";
  private static final int TOKEN_LIFETIME_SECONDS = 600;

  private final KeyPair key;
  private final CertificateAuthority authority =
      CertificateAuthority.createForTests(CertificateAuthority.KeyType.RSA);
  private final HttpsServer server;

  public TokenIssuer() throws GeneralSecurityException, IOException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    key = generator.generateKeyPair();
    InetAddress loopback = InetAddress.getLoopbackAddress();
    TlsIdentity identity = authority.issue(
        new X500Principal("CN=issuer"), List.of(), List.of(loopback.getHostAddress()));
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(
        new ByteArrayInputStream(identity.toPkcs12Keystore(KEY_STORE_PASSWORD)),
        KEY_STORE_PASSWORD.toCharArray());
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, KEY_STORE_PASSWORD.toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    server = HttpsServer.create(new InetSocketAddress(loopback, 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(context));
    server.createContext("/keys", exchange -> sendResponse(exchange, 200, keySetJson()));
    server.createContext("/token", this::handleTokenRequest);
    server.start();
  }

  /** Returns the issuer URL, used as the {@code iss} claim. */
  public String url() {
    return "https://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Returns the CA certificate in PEM format. */
  public String caCertificatePem() throws GeneralSecurityException {
    return TlsIdentity.toPem(authority.certificate());
  }

  /**
   * Returns a token that expires after the given number of seconds. A negative number gives an
   * expired token.
   */
  public String createToken(String user, String audience, int seconds) {
    long now = System.currentTimeMillis() / 1000;
    String claims =
        "{\"iss\":\"%s\",\"aud\":[\"account\",\"%s\"],\"sub\":\"0b1e\",\"azp\":\"%s\",\"iat\":%s,\"exp\":%s}"
            .formatted(
                url(),
                audience,
                user,
                Long.toString(now - TOKEN_LIFETIME_SECONDS),
                Long.toString(now + seconds));
    String signed = base64("{\"alg\":\"RS256\",\"kid\":\"test\"}") + "." + base64(claims);
    try {
      Signature signature = Signature.getInstance("SHA256withRSA");
      signature.initSign(key.getPrivate());
      signature.update(signed.getBytes(StandardCharsets.US_ASCII));
      return signed + "." + base64(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private String keySetJson() {
    RSAPublicKey known = (RSAPublicKey) key.getPublic();
    return "{\"keys\":[{\"kty\":\"RSA\",\"kid\":\"test\",\"use\":\"sig\",\"n\":\"%s\",\"e\":\"%s\"}]}"
        .formatted(base64(known.getModulus()), base64(known.getPublicExponent()));
  }

  /**
   * Handles the client credentials grant (RFC 6749, section 4.4) with HTTP basic authentication.
   */
  private void handleTokenRequest(HttpExchange exchange) throws IOException {
    String sent = exchange.getRequestHeaders().getFirst("Authorization");
    String[] client = new String(
            Base64.getDecoder().decode(sent.substring("Basic ".length())), StandardCharsets.UTF_8)
        .split(":");
    boolean isKnown = client[1].equals(CLIENT_SECRET);
    sendResponse(
        exchange,
        isKnown ? 200 : 401,
        isKnown
            ? "{\"access_token\":\"%s\",\"token_type\":\"Bearer\",\"expires_in\":%s}"
                .formatted(
                    createToken(client[0], "kafka", TOKEN_LIFETIME_SECONDS),
                    Integer.toString(TOKEN_LIFETIME_SECONDS))
            : "{\"error\":\"invalid_client\"}");
  }

  private static void sendResponse(HttpExchange exchange, int status, String text)
      throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.US_ASCII);
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  private static String base64(BigInteger number) {
    byte[] bytes = number.toByteArray();
    return base64(bytes[0] == 0 ? Arrays.copyOfRange(bytes, 1, bytes.length) : bytes);
  }

  private static String base64(String text) {
    return base64(text.getBytes(StandardCharsets.US_ASCII));
  }

  private static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
