package io.github.kafkak3s.brokers.local.secure;

import io.github.kafkak3s.brokers.local.SavedState;
import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.certificates.Passwords;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import io.github.kafkak3s.core.kafka.ClientOptions;
import io.github.kafkak3s.core.kafka.PropertiesText;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javax.security.auth.x500.X500Principal;

/** Writes config files for test clients, including clients that the brokers must reject. */
record ClientConfigWriter(
    CertificateAuthority authority,
    UnaryOperator<String> passwords,
    SecretFiles files,
    SavedState saved) {
  Path writeValidClientConfig(ListenerSecurity listener, String user, String bootstrap)
      throws IOException, GeneralSecurityException {
    return writeClientConfig(listener, user, user, bootstrap, authority, passwords.apply(user));
  }

  /** Writes the Java, librdkafka, Spring and Quarkus config files for a declared user. */
  void writeDeclaredUserConfigs(ListenerSecurity listener, String user, String bootstrap)
      throws IOException, GeneralSecurityException {
    Map<String, String> options =
        buildClientConfig(listener, user, bootstrap, authority, passwords.apply(user));
    ClientOptions client = new ClientOptions(options);
    files.write(user + ".properties", client.toJavaProperties());
    files.write(user + ".librdkafka.json", client.toLibrdkafkaJson());
    files.write(user + ".spring.properties", client.toSpringProperties());
    files.write(user + ".quarkus.properties", client.toQuarkusProperties());
  }

  /** Writes config files for the clients that a listener must reject. */
  List<RefusedClient> writeRejectedClientConfigs(ListenerSecurity listener, String bootstrap)
      throws IOException, GeneralSecurityException {
    List<RefusedClient> refused = new ArrayList<>();
    String client = TestCredentials.SUPER_USER_CLIENT;
    if (listener.isSasl()
        && !listener.supportedMechanisms().get(0).equals(ListenerSecurity.OAUTH_MECHANISM)) {
      Path file =
          writeClientConfig(listener, "wrong", client, bootstrap, authority, Passwords.random());
      refused.add(new RefusedClient(
          "a wrong password", listener.name(), file, "SaslAuthenticationException"));
    }
    if (listener.requiresClientCertificate()) {
      Path file = writeClientConfig(
          listener, "foreign", client, bootstrap, authority.createUnrelatedCaWithSameName(), "");
      refused.add(new RefusedClient(
          "a certificate from an untrusted CA",
          listener.name(),
          file,
          "SslAuthenticationException"));
    }
    if (new Authorization(listener.options())
        .deniesClient(listener, TestCredentials.UNAUTHORIZED_CLIENT)) {
      Path file = writeValidClientConfig(listener, TestCredentials.UNAUTHORIZED_CLIENT, bootstrap);
      refused.add(
          new RefusedClient("no ACL", listener.name(), file, "TopicAuthorizationException"));
    }
    return List.copyOf(refused);
  }

  private Path writeClientConfig(
      ListenerSecurity listener,
      String kind,
      String user,
      String bootstrap,
      CertificateAuthority issuer,
      String password)
      throws IOException, GeneralSecurityException {
    String name = listener.name().toLowerCase(Locale.ROOT) + "-" + kind + ".properties";
    Map<String, String> options = buildClientConfig(listener, user, bootstrap, issuer, password);
    return files.write(name, PropertiesText.serialize(options));
  }

  /** Returns a self-contained client config that references no other file. */
  private Map<String, String> buildClientConfig(
      ListenerSecurity listener,
      String user,
      String bootstrap,
      CertificateAuthority issuer,
      String password)
      throws IOException, GeneralSecurityException {
    Map<String, String> options = new LinkedHashMap<>();
    options.put("bootstrap.servers", bootstrap);
    listener.protocol().ifPresent(protocol -> options.put("security.protocol", protocol.name()));
    if (listener.isTls()) {
      X500Principal subject = listener
          .principalMappingRules()
          .findSubjectContaining(user)
          .orElse(new X500Principal("CN=" + user));
      options.putAll(TlsIdentity.truststoreProperties(authority.certificate()));
      options.putAll(keystoreProperties(issuer, subject));
    }
    if (listener.isSasl()) {
      String mechanism = listener.supportedMechanisms().get(0);
      options.put("sasl.mechanism", mechanism);
      options.put(
          "sasl.jaas.config",
          new JaasUsers(Optional.of(user), List.of()).toJaasConfig(mechanism, each -> password));
    }
    return options;
  }

  /** Returns the settings for a client certificate, which is issued once per CA and subject. */
  private Map<String, String> keystoreProperties(CertificateAuthority issuer, X500Principal subject)
      throws GeneralSecurityException {
    String key = "client." + issuer.certificate().getSerialNumber() + "." + subject.getName();
    if (saved.get(key).isEmpty()) {
      saved.put(
          key,
          PropertiesText.serialize(
              issuer.issue(subject, List.of(), List.of()).keystoreProperties()));
    }
    return PropertiesText.parse(saved.get(key).orElseThrow()).toMap();
  }
}
