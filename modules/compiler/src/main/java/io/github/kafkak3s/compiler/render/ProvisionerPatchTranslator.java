package io.github.kafkak3s.compiler.render;

import io.github.kafkak3s.compiler.spec.PatchOperation;
import io.github.kafkak3s.core.yaml.JsonPointer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Translates patches between the provisioning Job and the Deployment that replaced it. The Job's
 * main container corresponds to the Deployment's init container.
 */
final class ProvisionerPatchTranslator {
  private static final Set<String> KINDS = Set.of("Job", "Deployment");
  private static final String POD_TEMPLATE_POINTER = "/spec/template/";
  private static final String CONTAINER_POINTER = POD_TEMPLATE_POINTER + "spec/containers/0";
  private static final String INIT_CONTAINER_POINTER =
      POD_TEMPLATE_POINTER + "spec/initContainers/0";

  /**
   * The JSON pointer of the pod's restart policy. A patch can change the policy in a Job, but not
   * in a Deployment.
   */
  private static final String RESTART_POLICY_POINTER = POD_TEMPLATE_POINTER + "spec/restartPolicy";

  private ProvisionerPatchTranslator() {}

  /** Maps the provisioner's Job to Deployment and vice versa. Other objects keep their kind. */
  static String swapJobAndDeploymentKind(String kind, String name) {
    return name.endsWith("-provision") && KINDS.contains(kind)
        ? kind.equals("Job") ? "Deployment" : "Job"
        : kind;
  }

  /**
   * Translates a patch operation from the Job to the Deployment or vice versa. Returns an empty
   * list if the target kind has no matching field.
   */
  static List<PatchOperation> translateOperation(
      PatchOperation operation, boolean isForDeployment) {
    String path = operation.path();
    boolean isInPod = path.startsWith(POD_TEMPLATE_POINTER) || path.startsWith("/metadata/");
    String here = isForDeployment ? CONTAINER_POINTER : INIT_CONTAINER_POINTER;
    String there = isForDeployment ? INIT_CONTAINER_POINTER : CONTAINER_POINTER;
    if (!isInPod || path.equals(RESTART_POLICY_POINTER) || path.startsWith(there)) {
      return List.of();
    }
    if (operation.value() instanceof Map<?, ?> map
        && path.startsWith(POD_TEMPLATE_POINTER + "metadata/")
        && path.indexOf('/', (POD_TEMPLATE_POINTER + "metadata/").length()) < 0) {
      // Add the entries one by one, because replacing the whole map would remove required labels or
      // annotations.
      List<PatchOperation> each = new ArrayList<>();
      map.forEach((key, value) -> each.add(new PatchOperation(
          operation.location(),
          PatchOperation.Kind.ADD,
          path + "/" + JsonPointer.escape(key.toString()),
          "",
          value)));
      return each;
    }
    return List.of(new PatchOperation(
        operation.location(),
        operation.kind(),
        replacePathPrefix(path, here, there),
        replacePathPrefix(operation.from(), here, there),
        operation.value()));
  }

  private static String replacePathPrefix(String path, String oldPrefix, String newPrefix) {
    return path.equals(oldPrefix) || path.startsWith(oldPrefix + "/")
        ? newPrefix + path.substring(oldPrefix.length())
        : path;
  }
}
