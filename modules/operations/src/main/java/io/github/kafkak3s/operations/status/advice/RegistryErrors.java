package io.github.kafkak3s.operations.status.advice;

import io.github.kafkak3s.operations.status.problem.Problem;
import io.github.kafkak3s.operations.status.problem.Trait;
import java.util.List;

/**
 * Image pull errors. Order matters: the message for an unreachable registry may contain "not
 * found".
 */
public final class RegistryErrors {

  public static final ErrorTable<ErrorContext> TABLE = new ErrorTable<>(List.of(
      KnownError.of(
          "^FailedToRetrieveImagePullSecret.*\\(([^,)]+)",
          (error, match) -> Problem.error(
                  "The imagePullSecret for image " + error.image() + " does not exist")
              .withHelp("create the Secret: "
                  + error.kubectl("create secret docker-registry " + match.group(1)
                      + " --docker-server=… --docker-username=… --docker-password=…"))
              .withRule("KK1002")
              .withQuotedValues(error.image())),
      KnownError.of(
          "^InvalidImageName",
          (error, match) -> Problem.error("\"" + error.image() + "\" is not a valid image name")
              .withHelp(imageHelp(error))
              .withRule("KK1004")
              .withQuotedValues(error.image())
              .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE)),
      KnownError.of(
          "^ErrImageNeverPull",
          (error, match) -> Problem.error("Image " + error.image()
                  + " is not on the Kubernetes node, and imagePullPolicy is \"Never\"")
              .withHelp("import the image into K3s, or set imagePullPolicy to \"IfNotPresent\"")
              .withQuotedValues(error.image())),
      KnownError.of(
          "(?i)no space left on device",
          (error, match) -> Problem.error(
                  "The Kubernetes node has no disk space left for the image " + error.image())
              .withHelp("free disk space on the node, but never delete Kafka's files. To remove"
                  + " unused images, run k3s crictl rmi --prune")
              .withQuotedValues(error.image())),
      KnownError.of(
          "(?i)toomanyrequests|429 Too Many|rate limit",
          (error, match) -> Problem.error("Image " + error.image()
                  + " cannot be pulled, because the registry's rate limit is reached")
              .withHelp(
                  "wait until the rate limit resets, or authenticate to the registry",
                  "to avoid the limit, configure a mirror in /etc/rancher/k3s/registries.yaml."
                      + " The images to mirror are listed in deploy/images.txt")
              .withQuotedValues(error.image())),
      KnownError.of(
          "server gave HTTP response",
          (error, match) -> Problem.error("The registry of image " + error.image()
                  + " uses plain HTTP, but the Kubernetes node expects HTTPS")
              .withHelp("in /etc/rancher/k3s/registries.yaml, add a mirror whose endpoint is the"
                  + " registry's http:// address. Then restart K3s")
              .withQuotedValues(error.image())),
      KnownError.of(
          "(?i)x509|certificate",
          (error, match) -> Problem.error("Image " + error.image()
                  + " cannot be pulled, because the Kubernetes node does not trust the"
                  + " registry's certificate")
              .withHelp("add the CA of the registry to /etc/rancher/k3s/registries.yaml")
              .withQuotedValues(error.image())),
      KnownError.of(
          "(?i)no such host|i/o timeout|connection refused|network is unreachable|no"
              + " route to host|TLS handshake timeout|deadline exceeded|connection"
              + " reset|proxyconnect|server misbehaving|\\bEOF\\b|\\b50[0-4]\\b",
          (error, match) -> Problem.error("Image " + error.image()
                  + " cannot be pulled, because the Kubernetes node cannot reach the registry")
              .withHelp(
                  "check the DNS and the firewall of the node, or configure a mirror in"
                      + " /etc/rancher/k3s/registries.yaml",
                  "if the node has no internet access, import the images listed in"
                      + " deploy/images.txt into K3s")
              .withQuotedValues(error.image())),
      KnownError.of(
          "(?i)no match for platform|exec format error|no matching manifest",
          (error, match) -> Problem.error("Image " + error.image()
                  + " does not exist for the CPU architecture of the Kubernetes node")
              .withHelp(imageHelp(error))
              .withRule("KK4014")
              .withQuotedValues(error.image())
              .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE)),
      KnownError.of(
          "(?i)manifest unknown|not found|does not exist in|name unknown",
          (error, match) -> Problem.error(
                  "Image " + error.image() + " does not exist in its registry")
              .withHelp(imageHelp(error))
              .withQuotedValues(error.image())
              .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE)),
      KnownError.of(
          "(?i)unauthorized|authorization failed|authentication required|access"
              + " denied|forbidden|denied|insufficient_scope|no basic auth",
          (error, match) -> Problem.error("The registry denies access to image " + error.image()
                  + ". Either the image does not exist, or it requires credentials")
              .withHelp(error.registryCredentialsAdvice())
              .withQuotedValues(error.image())),
      KnownError.of(
          "",
          (error, match) -> Problem.error("Image " + error.image() + " cannot be pulled")
              .withHelp(imageHelp(error))
              .withQuotedValues(error.image())
              .withTraits(Trait.EDITS_MANIFESTS, Trait.OF_POD_TEMPLATE))));

  private RegistryErrors() {}

  private static String imageHelp(ErrorContext error) {
    return error.advice().correct("spec.image or spec.version", "the image");
  }
}
