package io.github.kafkak3s.manifests;

import io.github.kafkak3s.core.kubernetes.Quantity;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.files.ManifestSet;
import io.github.kafkak3s.manifests.objects.Container;
import io.github.kafkak3s.manifests.objects.StorageClass;
import io.github.kafkak3s.manifests.objects.Workload;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * The amount of CPU, memory or disk that a pod needs. As in the scheduler, this is the sum over all
 * containers and sidecars, or the amount of the largest init container if that is higher. See "Init
 * Containers" in the Kubernetes documentation.
 *
 * @param amount the number of cores or bytes
 * @param largestValueNode the YAML node of the largest request or limit among the containers
 */
public record PodResources(BigDecimal amount, YamlNode largestValueNode) {
  /**
   * Computes the total request or limit of a pod template. Returns empty if no container sets the
   * value. For limits, also returns empty if any container has no limit.
   *
   * @param kind {@code requests} or {@code limits}
   * @param resource {@code cpu} or {@code memory}
   */
  public static Optional<PodResources> computeTotal(
      Workload workload, String kind, String resource) {
    BigDecimal sum = BigDecimal.ZERO;
    BigDecimal max = BigDecimal.ZERO;
    YamlNode largest = null;
    for (List<Container> containers : List.of(workload.containers(), workload.initContainers())) {
      for (Container container : containers) {
        boolean isInit = containers == workload.initContainers() && !container.isSidecar();
        YamlNode value = findResourceValue(container, kind, resource);
        Optional<BigDecimal> amount =
            value == null ? Optional.empty() : Quantity.parse(value.textAt()).map(Quantity::amount);
        if (amount.isEmpty()) {
          if (kind.equals("limits") && !isInit) {
            return Optional.empty();
          }
          continue;
        }
        if (isInit) {
          if (amount.get().compareTo(sum) > 0) {
            sum = amount.get();
            largest = value;
          }
        } else {
          sum = sum.add(amount.get());
          if (amount.get().compareTo(max) > 0) {
            max = amount.get();
            largest = value;
          }
        }
      }
    }
    return largest == null ? Optional.empty() : Optional.of(new PodResources(sum, largest));
  }

  /** Returns a container's request or limit. A missing request defaults to the limit. */
  private static YamlNode findResourceValue(Container container, String kind, String resource) {
    YamlNode value = container.node().at("resources", kind, resource);
    return value == null ? container.node().at("resources", "limits", resource) : value;
  }

  /**
   * Returns the total size of a pod's volume claim templates that use a node-local storage class.
   */
  public static Optional<PodResources> computeLocalDiskTotal(Workload workload, ManifestSet set) {
    BigDecimal sum = BigDecimal.ZERO;
    Optional<YamlNode> largest = Optional.empty();
    BigDecimal max = BigDecimal.ZERO;
    for (YamlNode claim : workload.claimTemplates()) {
      String written = claim.textAt("spec", "storageClassName");
      Optional<Quantity> size =
          Quantity.parse(claim.textAt("spec", "resources", "requests", "storage"));
      if (size.isPresent()
          && StorageClass.of(
                  set.objects(), written.isEmpty() ? Optional.empty() : Optional.of(written))
              .pinsPodToNode()) {
        sum = sum.add(size.get().amount());
        if (size.get().amount().compareTo(max) > 0) {
          max = size.get().amount();
          largest = Optional.of(claim.at("spec", "resources", "requests", "storage"));
        }
      }
    }
    BigDecimal all = sum;
    return largest.map(node -> new PodResources(all, node));
  }
}
