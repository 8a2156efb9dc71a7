package io.github.kafkak3s.sequences;

import io.github.kafkak3s.core.certificates.CertificateAuthority;
import io.github.kafkak3s.core.certificates.TlsIdentity;
import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.yaml.YamlLimits;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlReader;
import io.github.kafkak3s.manifests.bundle.Bundle;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/**
 * The applied objects of a bundle, and the part of the kubelet that starts their containers. Paths
 * and addresses become local, and only the client listener keeps TLS, to save handshakes.
 */
final class Namespace {
  private static final Pattern POD_PATH = Pattern.compile("(?<![\\w/])/(?:etc/kafka-k3s|tmp\\b)");
  private static final Pattern SHARED_PATH =
      Pattern.compile("(?<![\\w/])/(?:var/lib/kafka|opt/kafka-k3s)");

  private final Path root;
  private final String address;
  private final Map<String, String> secretFiles;
  private final Map<String, YamlNode> objectsByText = new HashMap<>();
  private List<YamlNode> objects = List.of();
  private int pods;

  Namespace(Path root, String address) throws GeneralSecurityException {
    this.root = root;
    this.address = address;
    CertificateAuthority ca = CertificateAuthority.createForCluster("kafka");
    TlsIdentity identity = ca.issue(new X500Principal("CN=kafka"), List.of(), List.of(address));
    secretFiles = Map.of(
        "tls/tls.crt", identity.chainPem(),
        "tls/tls.key", identity.keyPem(Optional.empty()),
        "tls/ca.crt", TlsIdentity.toPem(ca.certificate()),
        "passwords/shop", "password-of-shop",
        "passwords/intern", "password-of-intern");
  }

  static YamlNode parse(String text) {
    return YamlReader.readSingleDocument("object", text, YamlLimits.MANIFESTS, new Findings())
        .orElseThrow();
  }

  /** Reads a properties file. A missing file has no properties. */
  static Properties readProperties(Path file) throws IOException {
    Properties properties = new Properties();
    if (Files.exists(file)) {
      properties.load(new StringReader(Files.readString(file)));
    }
    return properties;
  }

  void apply(Bundle bundle) {
    objects = bundle.files().values().stream()
        .map(text -> objectsByText.computeIfAbsent(text, Namespace::parse))
        .toList();
  }

  /** Finds an object by its name, without the hash that some names end with. */
  Optional<YamlNode> find(String kind, String name) {
    return objects.stream()
        .filter(object -> object.textAt("kind").equals(kind))
        .filter(object -> object.textAt("metadata", "name").matches(name + "(-[0-9a-f]{10})?"))
        .findFirst();
  }

  Path disk(int number) {
    return root.resolve("var/lib/kafka/data-" + number);
  }

  /** Mounts the broker's Secret, and returns its server properties. */
  String prepareBroker() throws IOException {
    Path pod = root.resolve("kafka-0");
    mountSecrets(pod);
    String config = objects.stream()
        .map(object -> object.textAt("data", "kafka-0.properties"))
        .collect(Collectors.joining());
    return localize(config, pod)
        .replace("://:", "://" + address + ":")
        .replace("_TLS:SSL", "_TLS:PLAINTEXT")
        .replace("User:CN=kafka", "User:ANONYMOUS");
  }

  /** Creates the root directory of a new pod. */
  Path createPodDirectory() throws IOException {
    pods++;
    return Files.createDirectories(root.resolve("pod-" + pods + "/tmp")).getParent();
  }

  /** Starts the first Java container of a pod. */
  Program start(YamlNode spec, Path pod) throws Exception {
    YamlNode container = Stream.concat(
            spec.itemsAt("initContainers").stream(), spec.itemsAt("containers").stream())
        .filter(each -> !each.textAt("name").equals("restic"))
        .findFirst()
        .orElseThrow();
    mountSecrets(pod);
    mountConfigMaps(spec, container, pod);
    List<String> command = Stream.concat(
            container.textsAt("command").stream(), container.textsAt("args").stream())
        .map(argument -> localize(argument, pod))
        .toList();
    List<Path> jars = command.stream()
        .filter(argument -> argument.startsWith("CLASSPATH="))
        .flatMap(argument -> Stream.of(argument.split("[=:]")).skip(1))
        .map(Path::of)
        .toList();
    List<String> java = command.stream()
        .dropWhile(argument -> !argument.startsWith("io.github."))
        .toList();
    return new Program(jars, java.get(0), java.subList(1, java.size()), pod.resolve("tmp"));
  }

  private void mountSecrets(Path pod) throws IOException {
    for (Map.Entry<String, String> secret : secretFiles.entrySet()) {
      Path file = pod.resolve("etc/kafka-k3s-" + secret.getKey());
      Files.createDirectories(file.getParent());
      Files.writeString(file, secret.getValue());
    }
  }

  private void mountConfigMaps(YamlNode spec, YamlNode container, Path pod) throws IOException {
    for (YamlNode mount : container.itemsAt("volumeMounts")) {
      for (YamlNode configMap : configMapsOf(spec, mount.textAt("name"))) {
        Path directory = Files.createDirectories(Path.of(localize(mount.textAt("mountPath"), pod)));
        for (YamlMap.Entry file : configMap.entriesAt("data")) {
          String text = localize(configMap.textAt("data", file.name()), pod);
          if (container.textAt("name").equals("prune")) {
            text = text.replace("keepHours=24", "keepHours=0");
          }
          Files.writeString(directory.resolve(file.name()), text);
        }
        for (YamlMap.Entry file : configMap.entriesAt("binaryData")) {
          byte[] bytes =
              Base64.getMimeDecoder().decode(configMap.textAt("binaryData", file.name()));
          Files.write(directory.resolve(file.name()), bytes);
        }
      }
    }
  }

  private List<YamlNode> configMapsOf(YamlNode spec, String volumeName) {
    return spec.itemsAt("volumes").stream()
        .filter(volume -> volume.textAt("name").equals(volumeName))
        .flatMap(volume ->
            Stream.concat(Stream.of(volume), volume.itemsAt("projected", "sources").stream()))
        .flatMap(source -> find("ConfigMap", source.textAt("configMap", "name")).stream())
        .toList();
  }

  private String localize(String text, Path pod) {
    String inPod =
        POD_PATH.matcher(text).replaceAll(Matcher.quoteReplacement(pod.toString()) + "$0");
    return SHARED_PATH
        .matcher(inPod)
        .replaceAll(Matcher.quoteReplacement(root.toString()) + "$0")
        .replaceAll("kafka-[\\w.]+\\.svc\\.cluster\\.local", address)
        .replace("security.protocol=SSL", "security.protocol=PLAINTEXT");
  }
}
