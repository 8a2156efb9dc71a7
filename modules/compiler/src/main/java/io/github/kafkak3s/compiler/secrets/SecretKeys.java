package io.github.kafkak3s.compiler.secrets;

import io.github.kafkak3s.compiler.cluster.Cluster;
import io.github.kafkak3s.compiler.cluster.Security;
import io.github.kafkak3s.compiler.cluster.User;
import io.github.kafkak3s.compiler.spec.Authentication;
import io.github.kafkak3s.core.kafka.ClientOptions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Lists the keys of the Secrets that the {@code secrets} goal writes, without creating credentials.
 */
public final class SecretKeys {
  private static final List<String> CERTIFICATE = List.of(
      ClusterSecrets.CA_CERTIFICATE_ENTRY,
      ClusterSecrets.CERTIFICATE_ENTRY,
      ClusterSecrets.PRIVATE_KEY_ENTRY);

  private SecretKeys() {}

  /** Returns the keys of the Secrets of brokers and clients, by the name of the Secret. */
  public static Map<String, Set<String>> of(Cluster cluster) {
    if (cluster.security().isEmpty()) {
      return Map.of();
    }
    Security security = cluster.security().get();
    ClusterSecrets secrets = new ClusterSecrets(cluster);
    Map<String, Set<String>> keys = new HashMap<>();
    if (secrets.needsGeneratedCa()) {
      keys.put(secrets.nodeSecretName(), Set.copyOf(CERTIFICATE));
    }
    Set<String> clientKeys = clientKeys(secrets, security);
    if (security.authentication() == Authentication.NONE) {
      keys.put(secrets.clientSecretName(), clientKeys);
    }
    security
        .presentUsers()
        .forEach(user -> keys.put(User.secretName(cluster.name(), user.name()), clientKeys));
    return keys;
  }

  private static Set<String> clientKeys(ClusterSecrets secrets, Security security) {
    Map<String, String> client = secrets.baseClientProperties();
    Map<String, String> files = new HashMap<>(new ClientOptions(client).renderClientFiles(""));
    files.putAll(secrets.externalClientFiles(client));
    Set<String> keys = new HashSet<>(Set.of(ClusterSecrets.CA_CERTIFICATE_ENTRY));
    if (security.authentication() == Authentication.SCRAM_SHA_512) {
      secrets.addOAuthClientFiles("any", client, files);
      keys.addAll(List.of("username", "password"));
    } else if (security.authentication() == Authentication.MUTUAL_TLS) {
      keys.addAll(CERTIFICATE);
    }
    if (UserCertificates.areIssuedByCertManager(security)) {
      keys.add(UserCertificates.COMBINED_PEM_KEY);
    }
    keys.addAll(files.keySet());
    return Set.copyOf(keys);
  }
}
