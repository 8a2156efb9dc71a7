package io.github.kafkak3s.lint.rules.availability;

import io.github.kafkak3s.core.diagnostics.Impact;
import io.github.kafkak3s.core.diagnostics.Severity;
import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.K8sObject;
import io.github.kafkak3s.manifests.objects.Workload;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reports pods and PVCs that a ResourceQuota or LimitRange in the bundle rejects. See "Resource
 * Quotas" in the Kubernetes documentation. Quotas with scopes are skipped.
 */
record QuotaCheck(ManifestModel bundle, Reporter reporter) {
  private static final String REJECTED = "the API server rejects the pods (FailedCreate)";

  /** Matches the quota keys for CPU and memory. A key without a prefix limits the requests. */
  private static final Pattern COMPUTE_KEY =
      Pattern.compile("(?:(requests|limits)\\.)?(cpu|memory)");

  private static final Pattern STORAGE_KEY = Pattern.compile(
      "(?:count/|(.+)\\.storageclass\\.storage\\.k8s\\.io/)?(requests\\.storage|persistentvolumeclaims)");

  void check() {
    for (K8sObject quota : bundle.set().ofKind("ResourceQuota")) {
      if (quota.node().itemsAt("spec", "scopes").isEmpty()
          && quota.node().at("spec", "scopeSelector") == null) {
        List<Workload> workloads = bundle.workloads().stream()
            .filter(
                each -> K8sObject.mayBeSameNamespace(each.object().namespace(), quota.namespace()))
            .toList();
        for (YamlMap.Entry limit : quota.node().entriesAt("spec", "hard")) {
          workloads.forEach(workload -> checkValueIsSet(quota, limit, workload));
          checkTotal(quota, limit, workloads);
        }
      }
    }
    if (!bundle.set().ofKind("LimitRange").isEmpty()) {
      bundle.workloads().forEach(this::checkLimitRanges);
    }
  }

  /** Reports a container that lacks a request or limit that the quota counts. */
  private void checkValueIsSet(K8sObject quota, YamlMap.Entry limit, Workload workload) {
    Matcher key = COMPUTE_KEY.matcher(limit.name());
    if (!key.matches()
        || workload.podSpec().at("resources") != null
        || !reporter.hasAllObjectsOfKind("LimitRange")) {
      return;
    }
    LimitRanges ranges = LimitRanges.of(bundle, workload);
    String field = kindOf(key) + "." + key.group(2);
    workload.allContainers().stream()
        .filter(container ->
            ranges.effectiveValue(container, kindOf(key), key.group(2)).isEmpty())
        .forEach(container -> reporter
            .at(
                workload.object(),
                container.node().keyLocationOf("resources"),
                "%s requires %s in every container, but the container \"%s\" of %s does not set it"
                    .formatted(quota.quotedName(), field, container.name(), workload.quotedName()))
            .severity(severityFor(quota, workload))
            .impact(impactOn(workload))
            .consequence(REJECTED)
            .related(limit.keyLocation(), "the quota")
            .help("set resources.%s, or add a LimitRange with a default".formatted(field)));
  }

  /**
   * Reports a quota that is too small. The finding is an error if Kafka alone exceeds the quota.
   * Otherwise it depends on the order of creation which pods are rejected.
   */
  private void checkTotal(K8sObject quota, YamlMap.Entry limit, List<Workload> workloads) {
    Optional<Quantity> allowed = Quantity.parse(limit.value().textAt());
    List<Workload> kafka =
        workloads.stream().filter(bundle.kafkaWorkloads()::contains).toList();
    if (allowed.isEmpty() || kafka.isEmpty()) {
      return;
    }
    BigDecimal ofKafka = totalUsage(kafka, limit.name());
    boolean isKafkaAlone = ofKafka.compareTo(allowed.get().amount()) > 0;
    BigDecimal total = isKafkaAlone ? ofKafka : totalUsage(workloads, limit.name());
    if (ofKafka.signum() > 0 && total.compareTo(allowed.get().amount()) > 0) {
      String needed = new Quantity(total, allowed.get().form()).toCanonicalForm();
      reporter
          .at(
              kafka.get(0).object(),
              limit.keyLocation(),
              "%s caps \"%s\" at %s, but %s need %s"
                  .formatted(
                      quota.quotedName(),
                      limit.name(),
                      limit.value().textAt(),
                      isKafkaAlone ? "the Kafka pods" : "the pods in these manifests",
                      needed))
          .severity(isKafkaAlone ? severityFor(quota, kafka.get(0)) : Severity.WARNING)
          .impact(Impact.CANNOT_RUN)
          .consequence("the API server rejects some of the pods or their PVCs (exceeded quota)")
          .help("raise \"%s\" in the ResourceQuota to at least %s".formatted(limit.name(), needed));
    }
  }

  private BigDecimal totalUsage(List<Workload> workloads, String quotaKey) {
    return sum(workloads.stream()
        .filter(workload -> !workload.isBatch())
        .map(each -> usagePerPod(each, quotaKey).multiply(BigDecimal.valueOf(each.replicas()))));
  }

  private BigDecimal usagePerPod(Workload workload, String quotaKey) {
    Matcher compute = COMPUTE_KEY.matcher(quotaKey);
    Matcher storage = STORAGE_KEY.matcher(quotaKey);
    if (compute.matches()) {
      LimitRanges ranges = LimitRanges.of(bundle, workload);
      Function<Container, BigDecimal> amount = container -> ranges
          .effectiveValue(container, kindOf(compute), compute.group(2))
          .map(QuotaCheck::amountOf)
          .orElse(BigDecimal.ZERO);
      BigDecimal running = sum(workload.allContainers().stream()
          .filter(each -> each.isSidecar() || workload.containers().contains(each))
          .map(amount));
      return workload.initContainers().stream().map(amount).reduce(running, BigDecimal::max);
    }
    if (storage.matches()) {
      return sum(workload.claimTemplates().stream()
          .filter(claim -> storage.group(1) == null
              || storage.group(1).equals(claim.textAt("spec", "storageClassName")))
          .map(claim -> storage.group(2).equals("requests.storage")
              ? amountOf(claim.at("spec", "resources", "requests", "storage"))
              : BigDecimal.ONE));
    }
    return quotaKey.matches("(count/)?pods") ? BigDecimal.ONE : BigDecimal.ZERO;
  }

  private void checkLimitRanges(Workload workload) {
    LimitRanges ranges = LimitRanges.of(bundle, workload);
    for (Container container : workload.allContainers()) {
      for (String resource : List.of("cpu", "memory")) {
        Optional<YamlNode> request = ranges.effectiveValue(container, "requests", resource);
        Optional<YamlNode> limit = ranges.effectiveValue(container, "limits", resource);
        Optional<YamlNode> max = ranges.find("max", resource);
        Optional<YamlNode> min = ranges.find("min", resource);
        if (exceeds(limit, max)) {
          reportOutOfRange(
              workload, container, resource + " limit", limit, "above the maximum", max);
        } else if (exceeds(min, request)) {
          reportOutOfRange(
              workload, container, resource + " request", request, "below the minimum", min);
        } else if (container.node().at("resources", "limits", resource) == null
            && exceeds(request, limit)) {
          reportOutOfRange(
              workload,
              container,
              resource + " request",
              request,
              "above the default limit",
              limit);
        }
      }
    }
  }

  private void reportOutOfRange(
      Workload workload,
      Container container,
      String setting,
      Optional<YamlNode> value,
      String relation,
      Optional<YamlNode> bound) {
    reporter
        .at(
            workload.object(),
            container.node().keyLocationOf("resources"),
            "the %s of the container \"%s\" of %s is %s, which is %s that a LimitRange sets (%s)"
                .formatted(
                    setting,
                    container.name(),
                    workload.quotedName(),
                    value.orElseThrow().textAt(),
                    relation,
                    bound.orElseThrow().textAt()))
        .impact(impactOn(workload))
        .consequence(REJECTED)
        .related(bound.orElseThrow().location(), "the LimitRange")
        .help("change the container's resources or the LimitRange");
  }

  private Impact impactOn(Workload workload) {
    return bundle.nodesOf(workload).isEmpty() ? Impact.REJECTED : Impact.CANNOT_RUN;
  }

  /** Returns a warning if only one of the objects names its namespace, because they may differ. */
  private static Severity severityFor(K8sObject quota, Workload workload) {
    return quota.namespace().equals(workload.object().namespace())
        ? Severity.ERROR
        : Severity.WARNING;
  }

  private static String kindOf(Matcher computeKey) {
    return computeKey.group(1) == null ? "requests" : computeKey.group(1);
  }

  private static boolean exceeds(Optional<YamlNode> value, Optional<YamlNode> bound) {
    Optional<Quantity> limit = bound.flatMap(node -> Quantity.parse(node.textAt()));
    return value
        .flatMap(node -> Quantity.parse(node.textAt()))
        .filter(amount -> limit.isPresent() && amount.compareTo(limit.get()) > 0)
        .isPresent();
  }

  /** Returns the amount of a quantity, or 0 if the node is null or not a quantity. */
  private static BigDecimal amountOf(YamlNode quantity) {
    return Quantity.parse(quantity == null ? "" : quantity.textAt())
        .map(Quantity::amount)
        .orElse(BigDecimal.ZERO);
  }

  private static BigDecimal sum(Stream<BigDecimal> amounts) {
    return amounts.reduce(BigDecimal.ZERO, BigDecimal::add);
  }
}
