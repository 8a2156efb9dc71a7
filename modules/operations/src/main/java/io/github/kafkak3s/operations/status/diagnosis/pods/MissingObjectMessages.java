package io.github.kafkak3s.operations.status.diagnosis.pods;

import io.github.kafkak3s.operations.status.advice.Advice;
import io.github.kafkak3s.operations.status.model.StatusContext;
import io.github.kafkak3s.operations.status.problem.Problem;

/** The messages about objects that a pod needs. */
final class MissingObjectMessages {
  private MissingObjectMessages() {}

  static Problem existsByNow(String kind, String name) {
    return Problem.info(kind + " \"" + name + "\" was missing, but exists now")
        .withHelp("no action is needed. Kubernetes tries again within two minutes")
        .withQuotedValues(kind, name);
  }

  static Problem notBase64(String kind, String name, String file) {
    return Problem.error(kind + " \"" + name
            + "\" does not exist, because the API server rejects data that is not base64")
        .withHelp(
            "in " + file + ", rename the field \"data\" to \"stringData\". Then apply the file")
        .withRule("KK1001")
        .withQuotedValues(kind, name);
  }

  static Problem notApplied(StatusContext context, String kind, String name, String file) {
    return doesNotExist(kind, name)
        .withHelp("create it from " + file + " by applying the manifests again: "
            + context.applyCommand());
  }

  static Problem notCreated(
      StatusContext context, String kind, String name, String sourceKind, String sourceName) {
    return doesNotExist(kind, name)
        .withHelp("find out why " + sourceKind + " \"" + sourceName + "\" has not created the "
            + kind + ": " + context.kubectlCommand("describe " + sourceKind + " " + sourceName));
  }

  static Problem missingCertificate(StatusContext context, String kind, String name) {
    Advice advice = new Advice(context);
    return doesNotExist(kind, name)
        .withHelp(
            advice.restoreLostCluster(),
            "create the Secret with the certificate of its listener: "
                + context.kubectlCommand(
                    "create secret tls " + name + " --cert=tls.crt --key=tls.key"));
  }

  static Problem missingSecret(StatusContext context, String kind, String name) {
    Advice advice = new Advice(context);
    return doesNotExist(kind, name)
        .withHelp(
            advice.restoreLostCluster(),
            "if the Secret existed before, recreate it from your saved copy",
            "for a new cluster or user, run mvn kafka-k3s:secrets. It writes the Secret"
                + " to a file and prints the command that creates it",
            "the pods start by themselves within two minutes after the Secret is created");
  }

  static Problem missingObject(String kind, String name) {
    return doesNotExist(kind, name)
        .withHelp("create " + kind + " \"" + name
            + "\", or remove the reference to it from the pod template");
  }

  static Problem missingPvc(String kind, String name) {
    return doesNotExist(kind, name)
        .withHelp(
            "if the old volume still exists, bind the PVC to it"
                + " (docs/taking-over-disks.md). A new PVC would otherwise get an empty disk",
            "if there is no old volume, create the PVC");
  }

  static Problem missingKey(String key, String kind, String name) {
    return Problem.error(kind + " " + name + " has no key \"" + key + "\"")
        .withHelp("add the key \"" + key + "\", or correct the key name that the pod refers to")
        .withRule("KK8018")
        .withQuotedValues(kind, name, key);
  }

  private static Problem doesNotExist(String kind, String name) {
    return Problem.error(kind + " \"" + name + "\" does not exist")
        .withRule("KK1002")
        .withQuotedValues(kind, name);
  }
}
