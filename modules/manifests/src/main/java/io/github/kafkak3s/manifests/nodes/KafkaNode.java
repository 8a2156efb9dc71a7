package io.github.kafkak3s.manifests.nodes;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.kafka.CertificateReload;
import io.github.kafkak3s.core.kafka.KafkaImage;
import io.github.kafkak3s.core.kafka.KafkaRelease;
import io.github.kafkak3s.core.kafka.KafkaReleases.Threshold;
import io.github.kafkak3s.core.kafka.Role;
import io.github.kafkak3s.core.kafka.Voter;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.PodIdentity;
import io.github.kafkak3s.manifests.objects.Ports;
import io.github.kafkak3s.manifests.objects.Service;
import io.github.kafkak3s.manifests.objects.Workload;
import io.github.kafkak3s.manifests.shell.ScriptRun;
import io.github.kafkak3s.manifests.start.ConfigFile;
import io.github.kafkak3s.manifests.start.ContainerRun;
import io.github.kafkak3s.manifests.start.Environment;
import io.github.kafkak3s.manifests.start.KafkaStartMethod;
import io.github.kafkak3s.manifests.start.ResolvedPod;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A pod that runs Kafka, as inferred from the manifests.
 *
 * @param resolvedPod the analysis of how the pod starts Kafka
 * @param release the Kafka release to check against: the release in the image tag, the nearest
 *     known release, or the newest if the tag has no version
 * @param isReleaseKnown whether the image tag identifies this release or its minor version
 * @param formatCommand how the node's disk is formatted
 * @param unreadFiles the mounted Kafka properties files that no pod of the workload reads; empty if
 *     the startup could not be analyzed
 * @param declaredConfig the intended configuration: environment, arguments and a mounted properties
 *     file, even if that file or the environment is never read
 * @param effectiveConfig the configuration that Kafka actually receives
 * @param nodeId the declared node ID, or empty if unknown or unset
 * @param roles the declared roles, inferred from voters and listeners if {@code process.roles} is
 *     unset; empty if unknown
 * @param listeners the declared listeners; empty if unknown or malformed
 * @param logDirectories the declared log directories, including the metadata log directory
 * @param voters this node's static quorum, if it can be parsed
 * @param runs the script runs of the init containers and the Kafka container, in order
 */
public record KafkaNode(
    ResolvedPod resolvedPod,
    KafkaRelease release,
    boolean isReleaseKnown,
    FormatCommand formatCommand,
    List<ConfigFile> unreadFiles,
    KafkaNodeConfig declaredConfig,
    KafkaNodeConfig effectiveConfig,
    Optional<Integer> nodeId,
    Set<Role> roles,
    List<NodeListener> listeners,
    List<LogDirectory> logDirectories,
    Optional<Voters> voters,
    List<ContainerRun> runs) {

  private static final Pattern DATA_MOUNT_PATH = Pattern.compile(".*(data|logs?)(/.*)?");

  /** Two nodes are equal if they represent the same pod. */
  @Override
  public boolean equals(Object other) {
    return other instanceof KafkaNode node
        && node.index() == index()
        && node.workload().equals(workload());
  }

  @Override
  public int hashCode() {
    return workload().hashCode() * 31 + index();
  }

  public PodIdentity pod() {
    return resolvedPod.pod();
  }

  public Workload workload() {
    return resolvedPod.pod().workload();
  }

  /** Returns the zero-based index of the pod within its workload. */
  public int index() {
    return resolvedPod.pod().index();
  }

  /** Returns the pod name. It ends in {@code -?} if Kubernetes generates a random suffix. */
  public String podName() {
    return resolvedPod.podName();
  }

  public Container container() {
    return resolvedPod.container();
  }

  /** Returns the image family whose startup conventions the container follows. */
  public KafkaImage image() {
    return resolvedPod.image();
  }

  /** Returns the uid that Kafka runs as: {@code runAsUser}, or the default of a known image. */
  public Optional<String> runAsUid() {
    return securityContextField("runAsUser")
        .map(YamlNode::textAt)
        .or(() -> image().userId(container().image().tag().orElse("")));
  }

  /** Returns a scalar field of the container's {@code securityContext}, or else of the pod's. */
  public Optional<YamlNode> securityContextField(String name) {
    return Stream.of(container().node(), workload().podSpec())
        .filter(holder -> !holder.textAt("securityContext", name).isEmpty())
        .map(holder -> holder.at("securityContext", name))
        .findFirst();
  }

  /** Returns the environment variables of the Kafka process. */
  public Environment environment() {
    return resolvedPod.mainLaunch().environment();
  }

  /** Returns the active parts of {@code node.jar}. */
  public Agent agent() {
    return Agent.of(this);
  }

  public KafkaStartMethod startMethod() {
    return resolvedPod.startMethod();
  }

  public boolean isStartedByImageEntrypoint() {
    return startMethod().mechanism() == KafkaStartMethod.Mechanism.IMAGE;
  }

  /**
   * Returns whether Bitnami's entrypoint runs, which adds settings that depend on the image tag.
   */
  public boolean mayRunBitnamiEntrypoint() {
    return image() == KafkaImage.BITNAMI
        && startMethod().mechanism() != KafkaStartMethod.Mechanism.COMMAND;
  }

  /** Returns the pod template's volume that contains a path in the container, if any. */
  public Optional<YamlMap> volumeAt(String path) {
    return container().mountOf(path).flatMap(mount -> workload().volume(mount.volume()));
  }

  /**
   * Returns whether a listener's keystore and truststore are loaded by Kafka itself instead of a
   * custom SSL engine factory.
   */
  public boolean usesBuiltInSslEngineFactory(NodeListener listener) {
    return declaredConfig
        .findFirstExplicit(List.of(
            listener.prefixedPropertyName(CertificateReload.ENGINE_FACTORY_PROPERTY),
            CertificateReload.ENGINE_FACTORY_PROPERTY))
        .map(option -> option.value().orElse("?").trim().matches("|org\\.apache\\.kafka\\..*"))
        .orElse(true);
  }

  /**
   * Returns whether the node reloads renewed certificates without a restart, as generated pods do.
   */
  public boolean reloadsCertificates() {
    return declaredConfig
        .value(CertificateReload.ENGINE_FACTORY_PROPERTY)
        .equals(Optional.of(CertificateReload.ENGINE_FACTORY_CLASS));
  }

  /**
   * Returns the files whose content is in the bundle, either mounted or copied by an init
   * container.
   */
  public Collection<ConfigFile> files() {
    return resolvedPod.files().configs().values();
  }

  /** Returns the mounted properties file that Kafka or the image reads, if any. */
  public Optional<ConfigFile> propertiesFileInUse() {
    return resolvedPod.propertiesFileInUse();
  }

  /** Returns the config property that sets the node ID: {@code node.id} or {@code broker.id}. */
  public Optional<NodeProperty> nodeIdProperty() {
    return nodeIdProperty(declaredConfig);
  }

  static Optional<NodeProperty> nodeIdProperty(KafkaNodeConfig declared) {
    Optional<NodeProperty> id = declared.findExplicitOrImageDefault("node.id");
    return id.isPresent() ? id : declared.findExplicit("broker.id");
  }

  /** Returns whether the node has the broker role; false if the roles are unknown. */
  public boolean isBroker() {
    return roles.contains(Role.BROKER);
  }

  /** Returns whether the node has the controller role; false if the roles are unknown. */
  public boolean isController() {
    return roles.contains(Role.CONTROLLER);
  }

  public boolean isDedicatedController() {
    return isController() && !isBroker();
  }

  /** Returns the entries of {@link #voters}, or an empty list if they are unknown. */
  public List<Voter> voterList() {
    return voters.isPresent() ? voters.get().voters() : List.of();
  }

  /** Returns whether the node runs in ZooKeeper mode, which Kafka 4.0 removed. */
  public boolean usesZooKeeper() {
    return usesZooKeeper(declaredConfig);
  }

  static boolean usesZooKeeper(KafkaNodeConfig declared) {
    return declared.findExplicit("process.roles").isEmpty()
        && declared.findExplicit("zookeeper.connect").isPresent();
  }

  /**
   * Returns whether the image tag names a Kafka release older than the threshold, such as 3.7. This
   * also works for releases that the config catalogue does not cover. Returns false if the tag has
   * no version.
   */
  public boolean runsReleaseBefore(Threshold threshold) {
    return DetectedRelease.isBefore(threshold, container().image());
  }

  /**
   * Returns the mounted properties files that were meant to configure this node but that Kafka
   * never reads. Returns an empty list if the node is already configured in another way, because
   * the files are then simply unused.
   */
  public List<ConfigFile> intendedConfigFiles() {
    return hasKraftOrZooKeeperConfig(effectiveConfig) ? List.of() : unreadFiles;
  }

  /**
   * Returns the variables that have no effect, because the start command bypasses the entrypoint.
   */
  public UnreadVariables unreadVariables() {
    return UnreadVariables.of(resolvedPod, effectiveConfig);
  }

  /**
   * Returns whether Kafka reads none of the declared settings, and runs with a sample file or with
   * the image's defaults instead.
   */
  public boolean ignoresDeclaredConfig() {
    boolean runsWithDefaults =
        effectiveConfig.findExplicitOrImageDefault("process.roles").isPresent()
            && effectiveConfig.allProperties().stream().noneMatch(NodeProperty::isExplicit);
    return runsWithDefaults
            && isStartedByImageEntrypoint()
            && !intendedConfigFiles().isEmpty()
        || unreadVariables().areWholeConfig();
  }

  /** Returns whether Kafka is started with a sample file that its release no longer has. */
  public boolean startsWithRemovedSample() {
    return (isReleaseKnown || container().image().isMutable())
        && SampleConfig.isRemoved(resolvedPod, effectiveConfig.catalogue());
  }

  /** Returns the first command of the pod's scripts that reads a sample which its release lacks. */
  public Optional<ScriptRun.FileRead> findReadOfRemovedSample() {
    if (!isReleaseKnown && !container().image().isMutable()) {
      return Optional.empty();
    }
    return runs.stream()
        .filter(run -> run.container().image().text().equals(container().image().text()))
        .flatMap(run -> SampleConfig.findReadOfRemoved(run, effectiveConfig.catalogue()).stream())
        .findFirst();
  }

  static boolean hasKraftOrZooKeeperConfig(KafkaNodeConfig effective) {
    boolean namesQuorum = effective.findExplicit("controller.quorum.voters").isPresent()
        || effective.findExplicit("controller.quorum.bootstrap.servers").isPresent();
    return namesQuorum
            && effective.findExplicit("process.roles").isPresent()
            && effective.findExplicit("controller.listener.names").isPresent()
        || effective.findExplicit("zookeeper.connect").isPresent();
  }

  /** Returns the names of the variables referenced by a start script or by another variable. */
  public Set<String> referencedVariableNames() {
    return resolvedPod.referencedVariableNames();
  }

  /**
   * Returns whether a mount is meant for Kafka data: it holds a log directory, or its path suggests
   * that it should.
   */
  public boolean isDataMount(Container.Mount mount) {
    return DATA_MOUNT_PATH.matcher(mount.path()).matches()
        || logDirectories.stream()
            .anyMatch(directory -> directory.mount().equals(Optional.of(mount)));
  }

  /**
   * Returns whether any log directory survives the deletion of the pod. Returns true if the
   * directories are unknown.
   */
  public boolean hasPersistentLogDirectory() {
    for (LogDirectory directory : logDirectories) {
      if (directory.isPersistent()) {
        return true;
      }
    }
    return logDirectories.isEmpty();
  }

  /**
   * Returns whether this node's Kafka release fails to start when a controller listener binds to
   * 0.0.0.0 and has no separate advertised address. Only Kafka 3.9.0 has this bug (KAFKA-18281).
   */
  public boolean rejectsWildcardControllerListener() {
    String tag = container().image().tag().orElse("");
    // Bitnami never published a 3.9 release after 3.9.0, so its tags 3 and 3.9 also mean Kafka
    // 3.9.0.
    return tag.matches(
            image() == KafkaImage.CONFLUENT
                ? "7\\.9\\.0(?![0-9]).*"
                : "(.*[-v])?3\\.9\\.0(?![0-9]).*")
        || image() == KafkaImage.BITNAMI && tag.matches("3(\\.9)?(-.*)?");
  }

  /** Returns whether a Service selects this node's pod. */
  public boolean isSelectedBy(Service service) {
    return !service.selector().isEmpty()
        && K8sObject.mayBeSameNamespace(service.object().namespace(), namespace())
        && workload().isSelectedBy(service.selector(), index());
  }

  /** Returns the listener that binds to a port, if any. */
  public Optional<NodeListener> listenerAt(int port) {
    for (NodeListener listener : listeners) {
      if (port > 0 && listener.bindAddress().port() == port) {
        return Optional.of(listener);
      }
    }
    return Optional.empty();
  }

  /** Returns the listener that a Service port targets, if any. */
  public Optional<NodeListener> listenerAt(Service.Port port) {
    return listenerAt(Ports.resolve(workload(), port.targetPort()).orElse(0));
  }

  /** Returns the SASL mechanisms enabled on a listener, or empty if unknown. */
  public Optional<List<String>> saslMechanisms(NodeListener listener) {
    return declaredConfig
        .findForListener(listener.name(), "sasl.enabled.mechanisms")
        .flatMap(NodeProperty::value)
        .map(KafkaNodeConfig::splitCommaList);
  }

  /**
   * Returns whether a listener is definitely advertised with an empty host, so that Kafka uses the
   * pod's host name. If {@code advertised.listeners} is unset, Kafka advertises the bind addresses.
   */
  public boolean advertisesPodHostName(NodeListener listener) {
    Optional<NodeProperty> advertised = advertisedListenersProperty();
    String entries = advertised.isPresent()
            && (declaredConfig.isComplete() || !advertised.get().name().equals("listeners"))
        ? advertised.get().text().raw()
        : "";
    return ("," + entries.replace(" ", "").toUpperCase(Locale.ROOT))
        .contains("," + listener.name() + "://:");
  }

  /**
   * Returns a listener's advertised host as written, including brackets and variables, or an empty
   * string if there is none.
   */
  public String rawAdvertisedHost(NodeListener listener) {
    Matcher entry = Pattern.compile(
            "(?i)(?:^|,)\\s*" + Pattern.quote(listener.name()) + "://([^,]*):")
        .matcher(advertisedListenersProperty().map(NodeProperty::rawValue).orElse(""));
    return entry.find() ? entry.group(1) : "";
  }

  /**
   * Returns the source location of {@code advertised.listeners}. If that property is unset, returns
   * the location of {@code listeners}.
   */
  public SourceLocation advertisedListenersLocation() {
    return advertisedListenersProperty().isPresent()
        ? advertisedListenersProperty().get().keyLocation()
        : declaredConfig.locationForMissingProperty();
  }

  private Optional<NodeProperty> advertisedListenersProperty() {
    Optional<NodeProperty> advertised =
        declaredConfig.findExplicitOrImageDefault("advertised.listeners");
    return advertised.isPresent() ? advertised : declaredConfig.findOrDefault("listeners");
  }

  public boolean isInterBrokerListener(NodeListener listener) {
    return isBroker()
        && !listener.isController()
        && declaredConfig.isInterBrokerListener(listener.name());
  }

  /** Returns whether a listener carries inter-broker or controller traffic to this node. */
  public boolean isInterNodeListener(NodeListener listener) {
    return listener.isController() ? isController() : isInterBrokerListener(listener);
  }

  /**
   * Returns whether a listener may carry inter-broker or controller traffic. Returns true if the
   * inter-broker listener is unknown.
   */
  public boolean mayBeInterNodeListener(NodeListener listener) {
    Optional<String> between = declaredConfig.interBrokerListener();
    return listener.isController() || between.isEmpty() || between.get().equals(listener.name());
  }

  /** Returns the namespace in the manifest, or an empty string if unspecified. */
  public String namespace() {
    return workload().object().namespace();
  }
}
