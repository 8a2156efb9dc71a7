package io.github.kafkak3s.manifests.objects;

import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A Secret, or a resource that a controller turns into a Secret: a SealedSecret (bitnami-labs),
 * ExternalSecret (external-secrets.io), Certificate (cert-manager.io), SopsSecret
 * (isindir.github.com) or SecretProviderClass (secrets-store.csi.x-k8s.io). The last two may
 * produce several Secrets.
 *
 * @param object the source object
 * @param name the name of the resulting Secret
 * @param keys the keys of the Secret, or empty if the object does not list them
 */
public record SecretSource(K8sObject object, String name, Optional<Set<String>> keys) {
  /** The resource kind for an encrypted Secret that only the cluster can decrypt. */
  public static final String SEALED_SECRET_KIND = "SealedSecret";

  /** The resource kind for a Secret that is fetched from an external store. */
  public static final String EXTERNAL_SECRET_KIND = "ExternalSecret";

  private static final String CERTIFICATE_KIND = "Certificate";

  /** Returns the Secrets that the given objects produce, in order. */
  public static List<SecretSource> findAllIn(List<K8sObject> objects) {
    return objects.stream().flatMap(object -> findAllIn(object).stream()).toList();
  }

  /** Returns the Secrets that an object produces. The list is empty for most kinds. */
  public static List<SecretSource> findAllIn(K8sObject object) {
    YamlNode node = object.node();
    return switch (object.kind()) {
      case "Secret" -> singleSecret(object, object.name(), keysOfSecret(node));
      case SEALED_SECRET_KIND ->
        singleSecret(
            object,
            object.name(),
            unionOfKeys(node.at("spec", "encryptedData"), node.at("spec", "template", "data")));
      case EXTERNAL_SECRET_KIND -> List.of(fromExternalSecret(object));
      case CERTIFICATE_KIND ->
        object.group().equals("cert-manager.io")
            ? singleSecret(object, node.textAt("spec", "secretName"), keysOfCertificate(object))
            : List.of();
      case "SopsSecret" ->
        secretsFromList(object, "secretTemplates", "name", SecretSource::keysOfSecret);
      case "SecretProviderClass" ->
        secretsFromList(object, "secretObjects", "secretName", secret -> {
          Set<String> keys = new LinkedHashSet<>();
          secret.itemsAt("data").forEach(item -> keys.add(item.textAt("key")));
          return keys;
        });
      default -> List.of();
    };
  }

  private static List<SecretSource> singleSecret(K8sObject object, String name, Set<String> keys) {
    return List.of(new SecretSource(
        object, name, object.isPopulatedByController() ? Optional.empty() : Optional.of(keys)));
  }

  private static List<SecretSource> secretsFromList(
      K8sObject object, String list, String name, Function<YamlNode, Set<String>> keys) {
    return object.node().itemsAt("spec", list).stream()
        .map(each -> new SecretSource(object, each.textAt(name), Optional.of(keys.apply(each))))
        .toList();
  }

  private static SecretSource fromExternalSecret(K8sObject object) {
    String target = object.node().textAt("spec", "target", "name");
    String name = target.isEmpty() ? object.name() : target;
    Set<String> keys = new LinkedHashSet<>();
    object.node().itemsAt("spec", "data").forEach(item -> keys.add(item.textAt("secretKey")));
    boolean isFetched = true;
    if (object.node().at("spec", "target", "template", "data") instanceof YamlMap template) {
      isFetched =
          object.node().textAt("spec", "target", "template", "mergePolicy").equals("Merge");
      if (!isFetched) {
        keys.clear();
      }
      keys.addAll(template.byName().keySet());
    }
    boolean isTold = (!isFetched || object.node().at("spec", "dataFrom") == null)
        && object.node().at("spec", "target", "template", "templateFrom") == null
        && !object.node().textAt("spec", "target", "creationPolicy").equals("Merge");
    return new SecretSource(object, name, isTold ? Optional.of(keys) : Optional.empty());
  }

  /** Returns the keys that cert-manager writes (see "CertificateSpec" in its API reference). */
  private static Set<String> keysOfCertificate(K8sObject object) {
    Set<String> keys = new LinkedHashSet<>(List.of("tls.crt", "tls.key", "ca.crt"));
    for (YamlNode format : object.node().itemsAt("spec", "additionalOutputFormats")) {
      keys.add(format.textAt("type").equals("DER") ? "key.der" : "tls-combined.pem");
    }
    for (String form : List.of("jks", "pkcs12")) {
      if (object.node().textAt("spec", "keystores", form, "create").equals("true")) {
        String end = form.equals("jks") ? ".jks" : ".p12";
        keys.addAll(List.of("keystore" + end, "truststore" + end));
      }
    }
    return keys;
  }

  private static Set<String> keysOfSecret(YamlNode secret) {
    return unionOfKeys(secret.at("data"), secret.at("stringData"));
  }

  private static Set<String> unionOfKeys(YamlNode map, YamlNode other) {
    Set<String> keys = new LinkedHashSet<>(K8sObject.toStringMap(map).keySet());
    keys.addAll(K8sObject.toStringMap(other).keySet());
    return keys;
  }

  /** Returns whether this source produces the Secret with the given namespace and name. */
  public boolean produces(String namespace, String secret) {
    return name.equals(secret) && K8sObject.mayBeSameNamespace(object.namespace(), namespace);
  }
}
