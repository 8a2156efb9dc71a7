package io.github.kafkak3s.core.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.certificates.CertificateAuthority.KeyType;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the client config formats for librdkafka and Spring Boot. */
class ClientOptionsTest {
  private static ClientOptions createOptions(String... namesAndValues) {
    Map<String, String> options = new LinkedHashMap<>();
    options.put("bootstrap.servers", "kafka-bootstrap.kafka.svc.cluster.local:9095");
    for (int i = 0; i < namesAndValues.length; i += 2) {
      options.put(namesAndValues[i], namesAndValues[i + 1]);
    }
    return new ClientOptions(options);
  }

  private static final ClientOptions SCRAM_OPTIONS = createOptions(
      "security.protocol",
      "SASL_SSL",
      "ssl.truststore.type",
      "PEM",
      "ssl.truststore.certificates",
      "-----BEGIN CERTIFICATE-----\nMII\n-----END CERTIFICATE-----\n",
      "sasl.mechanism",
      "SCRAM-SHA-512",
      "sasl.jaas.config",
      "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"shop\" password=\"a\\\"b\";");

  @Test
  void convertsScramConfigForLibrdkafka() {
    assertEquals("""
        {
          "bootstrap.servers": "kafka-bootstrap.kafka.svc.cluster.local:9095",
          "security.protocol": "SASL_SSL",
          "ssl.ca.pem": "-----BEGIN CERTIFICATE-----\\nMII\\n-----END CERTIFICATE-----\\n",
          "sasl.mechanism": "SCRAM-SHA-512",
          "sasl.username": "shop",
          "sasl.password": "a\\"b"
        }
        """, SCRAM_OPTIONS.toLibrdkafkaJson());
  }

  @Test
  void keepsShortConnectionTimeoutFromLibrdkafka() {
    ClientOptions options = createOptions(ClientOptions.CONNECTION_TIMEOUT, "2000");

    assertEquals(createOptions().toLibrdkafkaJson(), options.toLibrdkafkaJson());
  }

  @Test
  void convertsClientCertificateForLibrdkafka() {
    assertEquals(
        """
        {
          "bootstrap.servers": "kafka-bootstrap.kafka.svc.cluster.local:9095",
          "security.protocol": "SSL",
          "ssl.ca.location": "/etc/kafka-ca/ca.crt",
          "ssl.certificate.pem": "chain",
          "ssl.key.pem": "key"
        }
        """,
        createOptions(
                "security.protocol",
                "SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                "/etc/kafka-ca/ca.crt",
                "ssl.keystore.type",
                "PEM",
                "ssl.keystore.certificate.chain",
                "chain",
                "ssl.keystore.key",
                "key")
            .toLibrdkafkaJson());
  }

  @Test
  void convertsOauthConfigForLibrdkafka() {
    assertEquals(
        """
        {
          "bootstrap.servers": "kafka-bootstrap.kafka.svc.cluster.local:9095",
          "sasl.mechanism": "OAUTHBEARER",
          "sasl.oauthbearer.token.endpoint.url": "https://id.example.com/token",
          "sasl.oauthbearer.client.id": "shop",
          "sasl.oauthbearer.method": "oidc"
        }
        """,
        createOptions(
                "sasl.mechanism",
                "OAUTHBEARER",
                "sasl.login.callback.handler.class",
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler",
                "sasl.oauthbearer.token.endpoint.url",
                "https://id.example.com/token",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required"
                    + " clientId=\"shop\" clientSecret=\"${env:OAUTH_CLIENT_SECRET}\";")
            .toLibrdkafkaJson());
  }

  private static final String CLIENT_SECRET_REFERENCE = "\"${env:OAUTH_CLIENT_SECRET}\"";

  /**
   * Environment references must be rewritten, because Spring reads {@code ${env:X}} as the property
   * {@code env} with the default X.
   */
  @Test
  void convertsEnvironmentReferencesForSpring() {
    ClientOptions token = createOptions(
        "sasl.jaas.config",
        "Module required clientSecret=" + CLIENT_SECRET_REFERENCE + ";",
        "a",
        "$5 ${env:b-c}");
    Map<String, String> spring =
        PropertiesText.parse(token.toSpringProperties()).toMap();
    assertEquals(
        "Module required clientSecret=\"${OAUTH_CLIENT_SECRET}\";",
        spring.get("spring.kafka.properties.sasl.jaas.config"));
    assertEquals("$5 ${env:b-c}", spring.get("spring.kafka.properties.a"));
  }

  /**
   * The PEM text must be wrapped into lines, because OpenSSL cannot read the single-line PEM that a
   * JAAS config holds.
   */
  @Test
  void wrapsProviderCaForLibrdkafka() throws Exception {
    String pem =
        TlsIdentity.toPem(CertificateAuthority.createForTests(KeyType.RSA).certificate())
            + TlsIdentity.toPem(CertificateAuthority.createForTests(KeyType.EC).certificate());
    String json = createOptions(
            "sasl.jaas.config",
            "Module required clientId=\"shop\" ssl.truststore.certificates=\"%s\";"
                .formatted(pem.strip().replaceAll("\\s+", " ")))
        .toLibrdkafkaJson();
    assertTrue(json.contains(pem.replace("\n", "\\n")), json);
  }

  @Test
  void usesSpringKeyForBootstrapServers() {
    Map<String, String> spring =
        PropertiesText.parse(SCRAM_OPTIONS.toSpringProperties()).toMap();
    assertEquals(SCRAM_OPTIONS.bootstrapServers(), spring.remove("spring.kafka.bootstrap-servers"));
    assertEquals("all", spring.remove("spring.kafka.properties.acks"));
    Map<String, String> others = new LinkedHashMap<>();
    spring.forEach(
        (name, value) -> others.put(name.substring("spring.kafka.properties.".length()), value));
    others.put("bootstrap.servers", SCRAM_OPTIONS.bootstrapServers());
    assertEquals(SCRAM_OPTIONS.javaProperties(), others);
  }

  @Test
  void quarkusFilePrefixesKeysAndEscapesExpressions() {
    String file = new ClientOptions(Map.of("a", "pa$$ ${env:B}")).toQuarkusProperties();
    assertEquals(
        Map.of("kafka.a", "pa\\$\\$ \\${env:B}", "kafka.acks", "all"),
        PropertiesText.parse(file).toMap());
  }
}
