package io.github.kafkak3s.lint.rules.references;

import static io.github.kafkak3s.core.diagnostics.Severity.ERROR;
import static io.github.kafkak3s.core.diagnostics.Severity.WARNING;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.NearestName;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.lint.ImmutableField;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.DeclaredSecret;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.files.OperatorNames;
import io.github.kafkak3s.manifests.files.SopsDetector;
import io.github.kafkak3s.manifests.objects.Container.Mount;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.ObjectReference;
import io.github.kafkak3s.manifests.objects.PersistentVolume;
import io.github.kafkak3s.manifests.objects.SecretSource;
import io.github.kafkak3s.manifests.objects.StorageClass;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** KK1002: reports references to objects or bootstrap servers that do not exist. */
public final class DanglingReference implements LintRule {
  private static final Map<String, Set<String>> BUILT_IN_OBJECTS = Map.of(
      "ConfigMap", Set.of("kube-root-ca.crt"),
      "ServiceAccount", Set.of("default"),
      "StorageClass", Set.of(StorageClass.K3S_DEFAULT),
      "PriorityClass", Set.of("system-node-critical", "system-cluster-critical"));
  /**
   * Kinds that are often created outside the bundle: by hand, by an operator or from another
   * directory.
   */
  private static final Set<String> EXTERNALLY_CREATED_KINDS = Set.of(
      "ConfigMap",
      "PersistentVolumeClaim",
      "PriorityClass",
      "Secret",
      "ServiceAccount",
      "StorageClass");

  static final Set<String> CLUSTER_SCOPED_KINDS = Set.of("StorageClass", "PriorityClass");

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    boolean isReadable =
        bundle.set().otherDocuments().stream().noneMatch(SopsDetector::isFullyEncrypted);
    Set<String> made = OperatorCreatedObjects.possibleNames(bundle);
    MisplacedObjects misplaced = new MisplacedObjects(bundle);
    new SyncWaveCheck(bundle, reporter).check();
    for (Workload workload : bundle.workloads()) {
      for (Mount mount : UndeclaredMounts.findUndeclaredMounts(workload)) {
        reporter
            .at(
                workload.object(),
                mount.location(),
                "a container mounts the volume \"%s\", which %s does not declare"
                    .formatted(mount.volume(), workload.quotedName()))
            .impact(Impact.REJECTED)
            .consequence("the API server rejects the " + workload.object().kind())
            .failsSync()
            .help(UndeclaredMounts.helpText(workload, mount));
      }
      for (ObjectReference reference : ObjectReference.findAllIn(workload)) {
        if (reference.isOptional()) {
          continue;
        }
        String namespace = CLUSTER_SCOPED_KINDS.contains(reference.kind())
            ? ""
            : workload.object().namespace();
        Optional<K8sObject> object =
            bundle.set().find(reference.kind(), namespace, reference.name());
        if (object.isPresent()) {
          reportIfUnusable(workload, reference, object.get(), reporter);
        } else if (isReadable
            && reporter.hasAllObjectsOfKind(reference.kind())
            && !made.contains(reference.name())
            && !OperatorNames.isCreatedByStrimzi(
                bundle.set().objects(), namespace, reference.name())
            && !bundle.set().siblings().mayCreate(namespace, reference)
            && misplaced.findIntendedObject(reference).isEmpty()) {
          reportMissingObject(workload, reference, reporter);
        }
      }
    }
    if (isReadable && reporter.hasAllObjectsOfKind("Service")) {
      new BootstrapHostCheck(bundle, OperatorCreatedObjects.mayCreatePods(reporter))
          .check(reporter);
    }
  }

  private static void reportMissingObject(
      Workload workload, ObjectReference reference, Reporter reporter) {
    ManifestModel bundle = reporter.bundle();
    boolean isElsewhere =
        BUILT_IN_OBJECTS.getOrDefault(reference.kind(), Set.of()).contains(reference.name())
            || reference.purpose() == ObjectReference.ReferencePurpose.STORAGE_CLASS
                && hasVolumesOfStorageClass(bundle.set(), reference.name())
            || reference.purpose() == ObjectReference.ReferencePurpose.CLAIM
                && isPvcCreatedByStatefulSet(bundle, workload.object().namespace(), reference)
            || bundle.context().findDeclaredSecret(reference.name()).isPresent()
            || isProvidedOutsideGit(workload, reference, bundle);
    boolean isSaidBefore = reference.purpose() == ObjectReference.ReferencePurpose.FILES
        && reference.key().isPresent();
    if (reference.kind().equals("Secret") && !isSaidBefore) {
      bundle
          .context()
          .findDeclaredSecret(reference.name())
          .filter(secret -> !secret.isAvailableIn(workload.object().namespace()))
          .ifPresent(secret -> reportSecretInOtherNamespace(workload, reference, secret, reporter));
    }
    if (!isElsewhere && !isSaidBefore) {
      // A single Kafka node has no peers that need the Service for DNS names. If a host name under
      // the Service is used anyway, KK5016 reports it.
      boolean hasNoPeers = reference.purpose() == ObjectReference.ReferencePurpose.PEERS
          && bundle.hasOnlySingleNodeClusters();
      boolean isOfCluster = reference.purpose() == ObjectReference.ReferencePurpose.STORAGE_CLASS
          && new StorageClass(reference.name(), Optional.empty()).isLikelyPreinstalled();
      boolean isMisspelt = isMisspelt(reference, bundle);
      boolean mayLiveOutside =
          EXTERNALLY_CREATED_KINDS.contains(reference.kind()) && (!isMisspelt || isOfCluster);
      reporter
          .at(
              workload.object(),
              reference.location(),
              "%s of %s refers to the %s \"%s\", which the manifests do not define"
                  .formatted(
                      reference.referrer(),
                      workload.quotedName(),
                      reference.kind(),
                      reference.name()))
          .severity(
              isOfCluster && !isMisspelt
                  ? Severity.INFO
                  : mayLiveOutside || hasNoPeers ? WARNING : ERROR)
          .impact(hasNoPeers ? Impact.IN_PRODUCTION : Impact.CANNOT_RUN)
          .consequence(hasNoPeers ? "the pod has no DNS name" : describeConsequence(reference))
          .help(helpForUserSecret(reference, workload.object().namespace(), bundle)
              .orElseGet(() -> helpForMissingObject(reference, mayLiveOutside, bundle)))
          .editsIf(
              reference.location().pointer().endsWith("/spec/serviceName"),
              ImmutableField.SERVICE_NAME);
    }
  }

  /** The finding is a warning, because a tool such as Reflector may copy the Secret. */
  private static void reportSecretInOtherNamespace(
      Workload workload, ObjectReference reference, DeclaredSecret secret, Reporter reporter) {
    String namespace = workload.object().namespace();
    reporter
        .at(
            workload.object(),
            reference.location(),
            "%s of %s refers to the Secret \"%s\", which is not created in the namespace \"%s\""
                .formatted(reference.referrer(), workload.quotedName(), secret.name(), namespace))
        .severity(WARNING)
        .impact(Impact.CANNOT_RUN)
        .consequence(describeConsequence(reference))
        .help(helpForSecretInOtherNamespace(secret, namespace));
  }

  private static String helpForSecretInOtherNamespace(DeclaredSecret secret, String namespace) {
    boolean servesAnotherApplication = secret.namespaces().size() > 1;
    if (secret.user().isEmpty() || servesAnotherApplication) {
      return "declare a separate user with \"namespace: %s\" in kafka.yaml, and use that user's Secret"
          .formatted(namespace);
    }
    return "set users.%s.namespace: %s in kafka.yaml, and run mvn kafka-k3s:secrets"
        .formatted(secret.user().get(), namespace);
  }

  /**
   * Recognizes a user's Secret with the wrong cluster name, or with only the user's name as in
   * Strimzi.
   */
  private static Optional<String> helpForUserSecret(
      ObjectReference reference, String namespace, ManifestModel bundle) {
    if (!reference.kind().equals("Secret")) {
      return Optional.empty();
    }
    String user = reference.name().replaceFirst("^(.*-)?user-", "");
    return bundle.context().declaredSecrets().stream()
        .filter(secret -> secret.user().equals(Optional.of(user)))
        .findFirst()
        .map(secret -> {
          String help = "correct the name if you mean the Secret of user \"%s\", which is \"%s\""
              .formatted(user, secret.name());
          return secret.isAvailableIn(namespace)
              ? help
              : "%s, in the namespace %s. For a pod in the namespace %s, %s"
                  .formatted(
                      help,
                      String.join(" or ", new TreeSet<>(secret.namespaces())),
                      namespace,
                      helpForSecretInOtherNamespace(secret, namespace));
        });
  }

  private static String helpForMissingObject(
      ObjectReference reference, boolean mayLiveOutside, ManifestModel bundle) {
    if (!mayLiveOutside) {
      return "add the missing object to the manifests, or correct the name";
    }
    String create = "create the missing object before the pods start, or add it to the manifests";
    if (!reference.kind().equals("Secret")) {
      return create;
    }
    Set<String> known = new TreeSet<>();
    bundle.context().declaredSecrets().forEach(secret -> known.add(secret.name()));
    SecretSource.findAllIn(bundle.set().objects()).forEach(secret -> known.add(secret.name()));
    known.remove(reference.name());
    return NearestName.findAmong(reference.name(), known)
        .map(name -> "correct the name if you mean the Secret %s. Otherwise, %s"
            .formatted(Texts.quote(name), create))
        .orElse(create);
  }

  private static void reportIfUnusable(
      Workload workload, ObjectReference reference, K8sObject object, Reporter reporter) {
    if (reference.kind().equals("Secret")) {
      SecretNotBase64.firstInvalidEntry(object)
          .ifPresent(fault -> reporter
              .at(
                  workload.object(),
                  reference.location(),
                  "%s of %s refers to the Secret \"%s\", which the API server rejects"
                      .formatted(reference.referrer(), workload.quotedName(), reference.name()))
              .consequence(describeConsequence(reference))
              .help("correct the Secret, and apply it before the pods")
              .related(fault.keyLocation(), "this value is not valid base64")
              .causedBy("KK1001"));
    } else if (reference.kind().equals("ConfigMap") && lacksReferencedKey(object, reference)) {
      reporter
          .at(
              workload.object(),
              reference.location(),
              "%s of %s refers to the key \"%s\", which the ConfigMap \"%s\" does not have"
                  .formatted(
                      reference.referrer(),
                      workload.quotedName(),
                      reference.key().get(),
                      reference.name()))
          .consequence(describeConsequence(reference))
          .help("add the key to the ConfigMap, or correct the key's name")
          .related(object.location(), "the ConfigMap");
    }
  }

  /**
   * Returns whether a reference is probably a misspelled name of an object in the bundle. In a
   * generated bundle, a missing object is always treated as a typo, because the generator creates
   * every object that kafka.yaml does not declare as external.
   */
  private static boolean isMisspelt(ObjectReference reference, ManifestModel bundle) {
    List<String> names =
        bundle.set().ofKind(reference.kind()).stream().map(K8sObject::name).toList();
    return !reference.kind().equals("Secret")
        && (bundle.context().isGenerated()
            || NearestName.findAmong(reference.name(), names).isPresent());
  }

  /**
   * Returns whether the bundle has PersistentVolumes of a storage class, in which case no
   * StorageClass object is needed.
   */
  private static boolean hasVolumesOfStorageClass(ManifestSet set, String storageClass) {
    return PersistentVolume.findAllIn(set.objects()).stream()
        .anyMatch(volume -> volume.storageClass().equals(storageClass));
  }

  /** Returns whether a StatefulSet creates the referenced PVC for one of its pods. */
  private static boolean isPvcCreatedByStatefulSet(
      ManifestModel bundle, String namespace, ObjectReference reference) {
    return bundle.workloads().stream()
        .filter(set -> K8sObject.mayBeSameNamespace(set.object().namespace(), namespace))
        .anyMatch(set -> set.claimTemplates().stream()
            .flatMap(template -> IntStream.range(0, set.replicas())
                .mapToObj(index -> template.textAt("metadata", "name") + "-" + set.podName(index)))
            .anyMatch(reference.name()::equals));
  }

  /** Returns whether a reference comes from a kafka.yaml field that names a pre-existing object. */
  private static boolean isNamedInKafkaYaml(ObjectReference reference) {
    return CLUSTER_SCOPED_KINDS.contains(reference.kind())
        || reference.purpose() == ObjectReference.ReferencePurpose.IMAGE_PULL;
  }

  private static boolean lacksReferencedKey(K8sObject configMap, ObjectReference reference) {
    return reference.key().isPresent()
        && !configMap.isPopulatedByController()
        && !containsKey(configMap, "data", reference.key().get())
        && !containsKey(configMap, "binaryData", reference.key().get());
  }

  private static boolean containsKey(K8sObject configMap, String field, String key) {
    return configMap.node().at(field) instanceof YamlMap map && map.byName().containsKey(key);
  }

  private static String describeConsequence(ObjectReference reference) {
    return switch (reference.purpose()) {
      case FILES -> "the pods stay in ContainerCreating or Init:0/1 (FailedMount)";
      case CLAIM -> "the pods stay Pending";
      case VARIABLES -> "the pods stay in CreateContainerConfigError";
      case IMAGE_PULL ->
        "the image is pulled without credentials. If the registry requires credentials, the pods stay in ImagePullBackOff";
      case ACCOUNT, PRIORITY -> "the API server rejects every pod (FailedCreate)";
      case STORAGE_CLASS ->
        "if the cluster lacks this StorageClass, the PVCs and the pods stay Pending. K3s provides only local-path";
      case PEERS ->
        "the names of the pods do not resolve, and the brokers cannot connect to each other";
    };
  }

  /**
   * Without kafka.yaml, the declared Secrets are unknown, so every Secret in a generated file is
   * taken to be declared.
   */
  private static boolean isProvidedOutsideGit(
      Workload workload, ObjectReference reference, ManifestModel bundle) {
    if (bundle.context().isGenerated()) {
      return isNamedInKafkaYaml(reference);
    }
    return workload.object().isGenerated()
        && reference.location().file().equals(workload.object().file())
        && (isNamedInKafkaYaml(reference) || reference.kind().equals("Secret"));
  }
}
