package io.github.kafkak3s.operations.status;

import io.github.kafkak3s.core.kubernetes.Base64Text;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.objects.CertificateSecrets;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.SecretSource;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reports objects that a pod references but that do not exist. */
record MissingObjectProblems(StatusContext context) {
  private static final String KINDS =
      "Secret|ConfigMap|ServiceAccount|PersistentVolumeClaim|PriorityClass|RuntimeClass";
  private static final Pattern OBJECT_NOT_FOUND_MESSAGE = Pattern.compile(
      "(?i)\\b(" + KINDS + ")"
          + "(?:e?s)?(?:\\.[a-z0-9.]+)? \"([^\"]+)\" not found|no PriorityClass with name (\\S+) was found");
  private static final Pattern KEY_NOT_FOUND_MESSAGE =
      Pattern.compile("couldn't find key (\\S+) in (Secret|ConfigMap) [^/ ]*/?(\\S+)");
  private static final Pattern VOLUME_KEY_NOT_FOUND_MESSAGE = Pattern.compile(
      "volume \"([^\"]+)\" : (?:configmap )?references non-existent (?:secret|config) key: (\\S+)");

  /** Returns the problem for the missing object or key that an error message names. */
  Optional<Problem> diagnoseErrorMessage(String message, PodState pod) {
    Matcher object = OBJECT_NOT_FOUND_MESSAGE.matcher(message);
    if (object.find()) {
      return Optional.of(
          object.group(3) == null
              ? diagnoseMissingObject(canonicalKind(object.group(1)), object.group(2))
              : diagnoseMissingObject("PriorityClass", object.group(3)));
    }
    Matcher key = KEY_NOT_FOUND_MESSAGE.matcher(message);
    if (key.find()) {
      return Optional.of(
          Causes.of(context, "missing key", key.group(1), key.group(2), key.group(3)));
    }
    Matcher mounted = VOLUME_KEY_NOT_FOUND_MESSAGE.matcher(message);
    if (mounted.find() && pod != null) {
      return Optional.of(diagnoseMissingVolumeKey(mounted.group(2), mounted.group(1), pod));
    }
    return Optional.empty();
  }

  private static String canonicalKind(String kindName) {
    return Stream.of(KINDS.split("\\|"))
        .filter(kindName::equalsIgnoreCase)
        .findFirst()
        .orElse(kindName);
  }

  Problem diagnoseMissingObject(String kind, String name) {
    return findCause(kind, name).withExplainedDifference(kind, name, "");
  }

  private Problem findCause(String kind, String name) {
    if (exists(kind, name)) {
      return Causes.of(context, "exists by now", kind, name);
    }
    Optional<K8sObject> written = context.committed().findObject(kind, name);
    if (written.isPresent()) {
      String cause = isSecretWithInvalidBase64(written.get()) ? "not base64" : "not applied";
      return Causes.of(context, cause, kind, name, written.get().file());
    }
    for (SecretSource maker :
        SecretSource.findAllIn(context.committed().bundle().set().objects())) {
      if (kind.equals("Secret") && maker.name().equals(name)) {
        K8sObject object = maker.object();
        return Optional.of(object)
            .filter(each -> each.hasKind("Certificate"))
            .flatMap(new IssuanceProblems(context)::diagnoseMissingSecret)
            .orElseGet(
                () -> Causes.of(context, "not created", kind, name, object.kind(), object.name()));
      }
    }
    if (kind.equals("PersistentVolumeClaim")) {
      return Causes.of(context, "missing PVC", kind, name);
    }
    if (!kind.equals("Secret") || !context.committed().isGenerated()) {
      return Causes.of(context, "missing object", kind, name);
    }
    boolean isOfListener = CertificateSecrets.listenerSecretNames(
            context.committed().bundle().kafkaWorkloads())
        .contains(name);
    Problem problem =
        Causes.of(context, isOfListener ? "missing certificate" : "missing Secret", kind, name);
    return new BackupAdvice(context).forSecret(name).map(problem::withHelp).orElse(problem);
  }

  /** Returns whether an object that was reported missing exists now. */
  private boolean exists(String kind, String name) {
    return kind.equals("Secret")
        ? context
            .queries()
            .secretNames()
            .text()
            .lines()
            .anyMatch(line -> line.startsWith(name + " "))
        : context.live().find(kind, name).isPresent();
  }

  private static boolean isSecretWithInvalidBase64(K8sObject object) {
    return object.hasKind("Secret")
        && object.node().scalarsAt("data").stream()
            .anyMatch(value -> Base64Text.validationError(value.text()).isPresent());
  }

  private Problem diagnoseMissingVolumeKey(String key, String volume, PodState pod) {
    List<YamlNode> volumes = pod.object().node().itemsAt("spec", "volumes").stream()
        .filter(each -> each.textAt("name").equals(volume))
        .toList();
    return ObjectReference.findInVolumes(volumes).stream()
        .filter(each -> each.key().orElse(key).equals(key))
        .findFirst()
        .map(source -> Causes.of(context, "missing key", key, source.kind(), source.name()))
        .orElseGet(
            () -> Causes.of(context, "missing key", key, "The source", "of volume " + volume));
  }
}
