package io.github.kafkak3s.lint.rules.security;

import io.github.kafkak3s.core.diagnostics.SourceLocation;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.core.yaml.YamlScalar;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Checks a Linux pod template against the {@code baseline} and {@code restricted} levels, as Pod
 * Security admission does (Kubernetes documentation, "Pod Security Standards").
 */
final class PodSecurity {
  /** Sentinel for the latest version of the Pod Security Standards. */
  static final int LATEST_VERSION = 999;

  private static final int PROBE_HOST_FORBIDDEN_SINCE = 34;
  private static final int USER_NAMESPACES_SINCE = 35;

  private static final Set<String> ALLOWED_CAPABILITIES = Set.of("""
      AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE SETFCAP SETGID \
      SETPCAP SETUID SYS_CHROOT \
      """.split(" "));
  private static final Set<String> ALLOWED_VOLUME_TYPES = Set.of("""
      configMap csi downwardAPI emptyDir ephemeral image persistentVolumeClaim projected secret \
      """.split(" "));

  /** The sysctls that every version of the standards allows. */
  private static final Set<String> ALLOWED_SYSCTLS = Set.of("""
      kernel.shm_rmid_forced net.ipv4.ip_local_port_range net.ipv4.ip_local_reserved_ports \
      net.ipv4.ip_unprivileged_port_start net.ipv4.ping_group_range net.ipv4.tcp_fin_timeout \
      net.ipv4.tcp_keepalive_intvl net.ipv4.tcp_keepalive_probes net.ipv4.tcp_keepalive_time \
      net.ipv4.tcp_notsent_lowat net.ipv4.tcp_rmem net.ipv4.tcp_slow_start_after_idle \
      net.ipv4.tcp_syncookies net.ipv4.tcp_wmem \
      """.split(" "));

  private static final Set<String> ALLOWED_SELINUX_TYPES =
      Set.of("", "container_t", "container_init_t", "container_kvm_t", "container_engine_t");
  private static final Set<String> ALLOWED_PROFILE_TYPES = Set.of("RuntimeDefault", "Localhost");
  private static final String APP_ARMOR_ANNOTATION_PREFIX =
      "container.apparmor.security.beta.kubernetes.io/";

  private final Workload workload;
  private final boolean isRestricted;
  private final int version;
  private final List<Violation> violations = new ArrayList<>();

  private PodSecurity(Workload workload, boolean isRestricted, int version) {
    this.workload = workload;
    this.isRestricted = isRestricted;
    this.version = version;
  }

  /**
   * A violation of the Pod Security Standards.
   *
   * @param container the container's name, or an empty string for a pod-level field
   * @param description the field and its value, as shown in messages
   * @param location the source location of the field; for a container's field, the location of the
   *     container list
   * @param isHostPort whether the field is a {@code hostPort}, which cannot be fixed by changing
   *     the security context
   */
  record Violation(
      String container, String description, SourceLocation location, boolean isHostPort) {
    Violation(String container, String what, SourceLocation location) {
      this(container, what, location, false);
    }
  }

  /**
   * Returns the distinct violations of a pod template, with container violations first.
   *
   * @param isRestricted true for the {@code restricted} level, false for {@code baseline}
   * @param version the Kubernetes minor version of the standards, or {@link #LATEST_VERSION}
   */
  static Set<Violation> findViolations(Workload workload, boolean isRestricted, int version) {
    PodSecurity security = new PodSecurity(workload, isRestricted, version);
    if (!workload.podSpec().textAt("os", "name").equals("windows")) {
      workload.containers().forEach(each -> security.checkContainer(each, "containers"));
      workload.initContainers().forEach(each -> security.checkContainer(each, "initContainers"));
      security.checkPodFields();
    }
    return new LinkedHashSet<>(security.violations);
  }

  private void checkPodFields() {
    YamlMap spec = workload.podSpec();
    for (String field : List.of("hostNetwork", "hostPID", "hostIPC")) {
      if (spec.textAt(field).equals("true")) {
        addPodViolation(spec.at(field), field + " is true");
      }
    }
    YamlNode context = securityContextOf(spec);
    SourceLocation location = spec.keyLocationOf("securityContext");
    checkSharedContextFields(
        context, what -> violations.add(new Violation("", what + " for the pod", location)));
    if (isRestricted && !hasUserNamespace()) {
      if (context.textAt("runAsUser").equals("0")) {
        violations.add(new Violation("", "runAsUser of the pod is 0", location));
      }
      if (context.textAt("runAsNonRoot").equals("false")) {
        violations.add(new Violation("", "runAsNonRoot of the pod is false", location));
      }
    }
    for (YamlNode sysctl : context.itemsAt("sysctls")) {
      if (!ALLOWED_SYSCTLS.contains(sysctl.textAt("name"))) {
        addPodViolation(sysctl, "the pod sets the sysctl " + sysctl.textAt("name"));
      }
    }
    for (YamlNode volume : workload.volumes()) {
      String source = workload.volumeSourceType(volume.textAt("name"));
      if (isRestricted ? !ALLOWED_VOLUME_TYPES.contains(source) : source.equals("hostPath")) {
        addPodViolation(
            volume, "the volume \"%s\" is of type %s".formatted(volume.textAt("name"), source));
      }
    }
    Map<String, String> annotations =
        K8sObject.toStringMap(workload.template().at("metadata", "annotations"));
    annotations.forEach((name, value) -> {
      boolean isAllowed =
          value.isEmpty() || value.equals("runtime/default") || value.startsWith("localhost/");
      if (name.startsWith(APP_ARMOR_ANNOTATION_PREFIX) && !isAllowed) {
        addPodViolation(workload.template(), "the pod uses the AppArmor profile " + value);
      }
    });
  }

  private void addPodViolation(YamlNode node, String description) {
    violations.add(new Violation("", description, node.location()));
  }

  private void checkContainer(Container container, String listField) {
    YamlNode context = securityContextOf(container.node());
    SourceLocation location = workload.locationOfPodSpecField(listField);
    Consumer<String> own = what -> violations.add(new Violation(container.name(), what, location));
    if (isRestricted && !context.textAt("allowPrivilegeEscalation").equals("false")) {
      own.accept("allowPrivilegeEscalation is not false");
    }
    if (context.textAt("privileged").equals("true")) {
      own.accept("privileged");
    }
    checkCapabilities(context, own);
    if (isRestricted) {
      checkUserAndSeccomp(context, own);
    }
    checkSharedContextFields(context, own);
    String proc = context.textAt("procMount");
    if (!proc.isEmpty() && !proc.equals("Default") && (isRestricted || !hasUserNamespace())) {
      own.accept("procMount is " + proc);
    }
    for (YamlNode port : container.node().itemsAt("ports")) {
      String number = port.textAt("hostPort");
      if (!number.isEmpty() && !number.equals("0")) {
        violations.add(
            new Violation(container.name(), "it uses hostPort " + number, location, true));
      }
    }
    if (version >= PROBE_HOST_FORBIDDEN_SINCE) {
      checkProbeAndHookHosts(container, own);
    }
  }

  private void checkCapabilities(YamlNode context, Consumer<String> violationSink) {
    if (isRestricted && !context.textsAt("capabilities", "drop").contains("ALL")) {
      violationSink.accept("capabilities.drop does not contain ALL");
    }
    for (YamlNode item : context.itemsAt("capabilities", "add")) {
      String added = item instanceof YamlScalar scalar ? scalar.text() : "";
      if (isRestricted
          ? !added.equals("NET_BIND_SERVICE")
          : !ALLOWED_CAPABILITIES.contains(added)) {
        violationSink.accept("it adds the capability " + added);
      }
    }
  }

  /** Checks a container's user and seccomp settings. Container fields override pod fields. */
  private void checkUserAndSeccomp(YamlNode context, Consumer<String> violationSink) {
    if (!hasUserNamespace()) {
      if (!containerOrPodValue(context, "runAsNonRoot").equals("true")) {
        violationSink.accept("runAsNonRoot is not true");
      }
      if (context.textAt("runAsUser").equals("0")) {
        violationSink.accept("runAsUser is 0");
      }
    }
    if (containerOrPodValue(context, "seccompProfile", "type").isEmpty()) {
      violationSink.accept("seccompProfile is not set");
    }
  }

  /** Checks the security context fields that can be set on both pods and containers. */
  private static void checkSharedContextFields(YamlNode context, Consumer<String> violationSink) {
    for (String profile : List.of("seccompProfile", "appArmorProfile")) {
      String type = context.textAt(profile, "type");
      if (!type.isEmpty() && !ALLOWED_PROFILE_TYPES.contains(type)) {
        violationSink.accept(profile + " is " + type);
      }
    }
    if (!ALLOWED_SELINUX_TYPES.contains(context.textAt("seLinuxOptions", "type"))
        || !context.textAt("seLinuxOptions", "user").isEmpty()
        || !context.textAt("seLinuxOptions", "role").isEmpty()) {
      violationSink.accept("seLinuxOptions");
    }
    if (context.textAt("windowsOptions", "hostProcess").equals("true")) {
      violationSink.accept("hostProcess is true");
    }
  }

  private static void checkProbeAndHookHosts(Container container, Consumer<String> violationSink) {
    for (String name :
        List.of("startupProbe", "readinessProbe", "livenessProbe", "postStart", "preStop")) {
      YamlNode handler = name.endsWith("Probe")
          ? container.node().at(name)
          : container.node().at("lifecycle", name);
      if (handler != null
          && !(handler.textAt("httpGet", "host") + handler.textAt("tcpSocket", "host")).isEmpty()) {
        violationSink.accept(name + " sets a host");
      }
    }
  }

  /**
   * Returns whether the pod runs in its own user namespace, where root has no privileges on the
   * Kubernetes node.
   */
  private boolean hasUserNamespace() {
    return version >= USER_NAMESPACES_SINCE
        && workload.podSpec().textAt("hostUsers").equals("false");
  }

  private String containerOrPodValue(YamlNode containerContext, String... path) {
    String text = containerContext.textAt(path);
    return text.isEmpty() ? securityContextOf(workload.podSpec()).textAt(path) : text;
  }

  /** Returns the security context of a pod or container, or an empty map if it has none. */
  private static YamlNode securityContextOf(YamlMap owner) {
    return owner.get("securityContext").orElse(owner.emptyMap());
  }
}
