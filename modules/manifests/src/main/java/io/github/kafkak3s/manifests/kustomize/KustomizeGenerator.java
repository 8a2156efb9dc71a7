package io.github.kafkak3s.manifests.kustomize;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.kafkak3s.core.diagnostics.Checksum;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.core.yaml.YamlTrees;
import io.github.kafkak3s.manifests.kustomize.KustomizeOutcome.BuildEffect;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Evaluates one entry of {@code configMapGenerator} or {@code secretGenerator}. The source location
 * of a ConfigMap value is its input file. The source location of a Secret value is the
 * kustomization, so that findings never quote a file that contains secrets.
 */
final class KustomizeGenerator {
  private static final List<String> DATA_FIELDS = List.of("data", "binaryData");

  /**
   * The line length at which Kustomize wraps base64 values. The line breaks affect the content
   * hash.
   */
  private static final int BASE64_LINE_LENGTH = 70;

  private final Layer layer;
  private final KustomizeInputFiles files;
  private final YamlMap entry;
  private final YamlScalar name;
  private final boolean isSecret;
  private final Map<String, YamlMap.Entry> texts = new LinkedHashMap<>();
  private final Map<String, YamlMap.Entry> binaries = new LinkedHashMap<>();
  private boolean isUnknown;

  /** Reads a generator entry, which must have a name. */
  KustomizeGenerator(Layer layer, KustomizeInputFiles files, YamlMap entry, boolean isSecret) {
    this.layer = layer;
    this.files = files;
    this.entry = entry;
    this.name = (YamlScalar) entry.at("name");
    this.isSecret = isSecret;
    KustomizeFiles.itemsOfFields(entry, "envs", "env")
        .forEach(path -> addEnvFile((YamlScalar) path));
    entry.itemsAt("literals").forEach(literal -> addLiteral((YamlScalar) literal));
    entry.itemsAt("files").forEach(source -> addFile((YamlScalar) source));
  }

  private void addEnvFile(YamlScalar path) {
    findInputFile(path, isSecret || path.text().matches("(.*/)?\\.env[^/]*")).ifPresent(file -> {
      String text = new String(files.bytes(file), UTF_8);
      if (!Arrays.equals(text.getBytes(UTF_8), files.bytes(file))) {
        recordGeneratorError(
            "reads %s, which is not UTF-8".formatted(path.text()), "save the file as UTF-8");
        isUnknown = true;
        return;
      }
      String[] lines = text.split("\r?\n", -1);
      for (int i = 0; i < lines.length; i++) {
        String[] pair = lines[i].replace("\uFEFF", "").stripLeading().split("=", 2);
        if (!pair[0].isEmpty() && !pair[0].startsWith("#")) {
          String value = pair.length > 1 ? pair[1] : "";
          YamlScalar line = isSecret ? path : YamlScalar.ofDataEntry(file, i + 1, pair[0], value);
          addDataEntry(line.withText(pair[0]), line.withText(value), value.getBytes(UTF_8));
        }
      }
    });
  }

  private void addLiteral(YamlScalar literal) {
    String[] pair = literal.text().split("=", 2);
    if (pair.length < 2 || pair[0].isEmpty()) {
      recordGeneratorError("has a literal that is not key=value", "write the literal as key=value");
      return;
    }
    String value = pair[1].replaceFirst("(?s)\\A([\"'])(.*)\\1\\z", "$2");
    addDataEntry(literal.withText(pair[0]), literal.withText(value), value.getBytes(UTF_8));
  }

  private void addFile(YamlScalar source) {
    YamlScalar path = KustomizeFiles.stripKeyPrefix(source);
    String text = source.text();
    String key = text.contains("=")
        ? text.substring(0, text.indexOf('='))
        : text.substring(text.lastIndexOf('/') + 1);
    findInputFile(path, false).ifPresent(file -> {
      byte[] bytes = files.bytes(file);
      String value = new String(bytes, UTF_8);
      addDataEntry(
          path.withText(key), isSecret ? path : YamlScalar.ofDataEntry(file, 0, key, value), bytes);
    });
  }

  /**
   * Locates an input file. A Git-ignored Secret input is not read, because its content differs
   * between checkouts.
   */
  private Optional<String> findInputFile(YamlScalar path, boolean isPrivate) {
    Optional<String> file =
        files.findFile(layer, FileNames.parentDirectory(entry.file()), path, isPrivate);
    if (file.isPresent()
        && (isSecret && files.gitIgnoredFiles().contains(file.get())
            || !layer.notes.spendBudget(files.bytes(file.get()).length))) {
      layer.notes.markUnresolved(List.of(), path, "the content of " + path.text());
      file = Optional.empty();
    }
    isUnknown |= file.isEmpty();
    return file;
  }

  private void addDataEntry(YamlScalar key, YamlScalar value, byte[] bytes) {
    if (texts.containsKey(key.text()) || binaries.containsKey(key.text())) {
      recordGeneratorError(
          "has the key \"%s\" twice".formatted(Texts.shortenForDisplay(key.text())),
          "remove one of the two keys");
    }
    if (!isSecret && Arrays.equals(value.text().getBytes(UTF_8), bytes)) {
      texts.put(key.text(), new YamlMap.Entry(key, value));
      return;
    }
    String encoded = Base64.getEncoder().encodeToString(bytes);
    String lines = encoded.length() < BASE64_LINE_LENGTH
        ? encoded
        : encoded.replaceAll(".{1," + BASE64_LINE_LENGTH + "}", "$0\n");
    (isSecret ? texts : binaries).put(key.text(), new YamlMap.Entry(key, key.withText(lines)));
  }

  private void recordGeneratorError(String problem, String help) {
    layer.notes.recordBuildError(
        name, "the generator \"%s\" %s".formatted(name.text(), problem), help);
  }

  /**
   * Adds the generated object to the layer, or merges it into an existing object.
   *
   * @param kustomization the kustomization that supplies {@code generatorOptions}
   */
  void generateObject(YamlMap kustomization) {
    YamlMap node = withValueAtPath(entry.withEntries(Map.of()), name.withText("v1"), "apiVersion");
    node = withValueAtPath(node, name.withText(isSecret ? "Secret" : "ConfigMap"), "kind");
    node = withValueAtPath(
        withValueAtPath(node, name, "metadata", "name"),
        entry.at("namespace"),
        "metadata",
        "namespace");
    if (isSecret) {
      node = withValueAtPath(node, entry.get("type").orElse(name.withText("Opaque")), "type");
    }
    node = withValueAtPath(
        node, texts.isEmpty() && !isSecret ? null : entry.withEntries(texts), "data");
    node = withValueAtPath(
        node, binaries.isEmpty() ? null : entry.withEntries(binaries), "binaryData");
    boolean isHashed = true;
    for (YamlNode options :
        Arrays.asList(kustomization.at("generatorOptions"), entry.at("options"))) {
      if (options != null) {
        isHashed &= !options.textAt("disableNameSuffixHash").equals("true");
        node = withValueAtPath(
            node,
            options.textAt("immutable").equals("true") ? name.withPlainText("true") : null,
            "immutable");
        for (String field : List.of("labels", "annotations")) {
          node = withValueAtPath(
              node,
              YamlEdits.mergeMaps(node.at("metadata", field), options.at(field)),
              "metadata",
              field);
        }
      }
    }
    addOrMerge(new K8sObject(node), isHashed);
  }

  private YamlMap withValueAtPath(YamlMap map, YamlNode value, String... path) {
    return YamlEdits.setAtPath(map, name, value, path);
  }

  /**
   * Adds the object to the layer, or merges it into an existing object. The name gets a hash suffix
   * unless a generator of the object disables the suffix.
   */
  private void addOrMerge(K8sObject object, boolean isHashed) {
    String behavior = entry.textAt("behavior");
    boolean isNew = !behavior.equals("merge") && !behavior.equals("replace");
    List<String> id = BuiltResource.resourceId(object);
    List<BuiltResource> found =
        layer.findResources(other -> BuiltResource.resourceId(other).equals(id));
    BuiltResource resource = found.isEmpty() ? new BuiltResource(object) : found.get(0);
    if (found.isEmpty()) {
      layer.resources.add(resource);
      if (!isNew) {
        layer.reportNoMatch(
            BuildEffect.REJECTED,
            entry.at("behavior"),
            "the kustomization contains no %s to %s".formatted(object.quotedName(), behavior),
            "use the name and namespace that the object has in the base, or remove behavior");
      }
    } else if (isNew || found.size() > 1) {
      recordGeneratorError(
          "creates a %s that the kustomization already contains".formatted(object.kind()),
          isNew
              ? "add behavior: merge or behavior: replace"
              : "use a name that matches only one object");
    }
    boolean isMerged = behavior.equals("merge");
    resource.isUnknown = isUnknown || isMerged && (resource.isUnknown || found.isEmpty());
    resource.isHashed = isHashed && (found.isEmpty() || resource.isHashed);
    if (!found.isEmpty()) {
      YamlMap old = resource.object().node();
      YamlMap node = old.withEntries(object.node().byName());
      for (String field : isMerged ? DATA_FIELDS : List.<String>of()) {
        node = withValueAtPath(node, YamlEdits.mergeMaps(old.at(field), node.at(field)), field);
      }
      YamlMap metadata = (YamlMap) object.node().at("metadata");
      for (String field : List.of("name", "namespace", "labels", "annotations")) {
        YamlNode own = metadata.at(field) instanceof YamlMap map ? map : null;
        YamlNode value = own == null
            ? old.at("metadata", field)
            : YamlEdits.mergeMaps(old.at("metadata", field), own);
        metadata = withValueAtPath(metadata.without(field), value, field);
      }
      resource.replaceWith(withValueAtPath(node, metadata, "metadata"));
    }
  }

  /**
   * Appends Kustomize's content hash to the name. The hash is computed over Go's JSON encoding, and
   * some hex digits are substituted to avoid vowels.
   */
  static void appendHashSuffix(BuiltResource resource) {
    K8sObject object = resource.object();
    Map<String, Object> content =
        new TreeMap<>(Map.of("kind", object.kind(), "name", "", "data", ""));
    for (String field :
        List.of("data", "type", object.hasKind("Secret") ? "stringData" : "binaryData")) {
      object
          .node()
          .get(field)
          .ifPresent(value -> content.put(field, YamlTrees.toSortedTree(value)));
    }
    char[] hash = HexFormat.of()
        .formatHex(Checksum.of(toGoJson(content).getBytes(UTF_8)), 0, 5)
        .toCharArray();
    for (int i = 0; i < hash.length; i++) {
      int at = "013ae".indexOf(hash[i]);
      hash[i] = at < 0 ? hash[i] : "ghkmt".charAt(at);
    }
    resource.saveNameAndNamespace();
    resource.replaceWith(YamlEdits.editAtPath(
        object.node(),
        YamlEdits.textEdit(old -> old + "-" + new String(hash)),
        "metadata",
        "name"));
  }

  private static String toGoJson(Object value) {
    if (value instanceof Map<?, ?> map) {
      return map.entrySet().stream()
          .map(pair -> toGoJson(pair.getKey()) + ":" + toGoJson(pair.getValue()))
          .collect(Collectors.joining(",", "{", "}"));
    }
    if (!(value instanceof String text)) {
      return String.valueOf(value);
    }
    StringBuilder json = new StringBuilder("\"");
    text.chars().forEach(c -> {
      int at = "\"\\\n\r\t\b\f".indexOf(c);
      if (at >= 0) {
        json.append('\\').append("\"\\nrtbf".charAt(at));
      } else if (c < ' ' || "<>&\u2028\u2029".indexOf(c) >= 0) {
        json.append("\\u").append(HexFormat.of().toHexDigits((char) c));
      } else {
        json.append((char) c);
      }
    });
    return json.append('"').toString();
  }
}
