package io.github.kafkak3s.lint.rules.gitops;

import io.github.kafkak3s.core.yaml.YamlList;
import io.github.kafkak3s.core.yaml.YamlMap;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.lint.LintRule;
import io.github.kafkak3s.lint.Reporter;
import io.github.kafkak3s.manifests.ManifestModel;
import io.github.kafkak3s.manifests.objects.GitOpsDeployer;
import io.github.kafkak3s.manifests.objects.K8sObject;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * KK9019: reports objects that are too large for client-side apply. Argo CD and kubectl copy each
 * object as JSON into the annotation {@code kubectl.kubernetes.io/last-applied-configuration}, and
 * Kubernetes limits annotations to 256 KiB (apimachinery, {@code TotalAnnotationSizeLimitB}).
 */
public final class TooLargeToApply implements LintRule {
  private static final int MAX_BYTES = 256 * 1024;
  private static final String SERVER_SIDE_APPLY = "ServerSideApply=true";
  private static final String REPLACE = "Replace=true";

  @Override
  public void check(ManifestModel bundle, Reporter reporter) {
    for (K8sObject object : bundle.set().ownObjects()) {
      if (addJsonSize(object.node(), 0) > MAX_BYTES
          && mayUseClientSideApply(object, bundle.set().deployers())) {
        reporter
            .at(object, object.location(), object.quotedName() + " is larger than 256 KiB")
            .failsSync()
            .consequence(
                "kubectl apply and Argo CD copy the whole object into an annotation. The API server rejects it with \"metadata.annotations: Too long: may not be more than 262144 bytes\"")
            .help(helpFor(object));
      }
    }
  }

  private static String helpFor(K8sObject object) {
    return object.isGenerated()
        ? "use Flux, kubectl apply --server-side, or ServerSideApply=true in the syncOptions of the Argo CD Application. Then suppress this rule"
        : "split the object into several smaller ones, or apply it with kubectl apply --server-side";
  }

  private static boolean mayUseClientSideApply(K8sObject object, List<GitOpsDeployer> deployers) {
    if (object.hasSyncOption(SERVER_SIDE_APPLY) || object.hasSyncOption(REPLACE)) {
      return false;
    }
    return deployers.isEmpty()
        || deployers.stream().anyMatch(deployer -> usesClientSideApply(deployer, object));
  }

  private static boolean usesClientSideApply(GitOpsDeployer deployer, K8sObject object) {
    // Flux always uses server-side apply.
    if (deployer.isFlux() || deployer.hasSyncOption(REPLACE)) {
      return false;
    }
    return !deployer.hasSyncOption(SERVER_SIDE_APPLY)
        || object.hasSyncOption("ServerSideApply=false");
  }

  /**
   * Adds the JSON size of a value, in bytes, to a running total. Stops counting once the limit is
   * exceeded.
   */
  private static long addJsonSize(YamlNode node, long runningTotal) {
    long size = runningTotal + 2;
    if (node instanceof YamlMap map) {
      for (YamlMap.Entry entry : map.entries()) {
        size = size > MAX_BYTES
            ? size
            : addJsonSize(entry.value(), size + entry.name().length() + 4);
      }
    } else if (node instanceof YamlList list) {
      for (YamlNode item : list.items()) {
        size = size > MAX_BYTES ? size : addJsonSize(item, size + 1);
      }
    } else {
      for (byte each : node.textAt().getBytes(StandardCharsets.UTF_8)) {
        boolean isEscaped = (each >= 0 && each < ' ') || each == '"' || each == '\\';
        size += isEscaped ? 2 : 1;
      }
    }
    return size;
  }
}
