package io.github.kafkak3s.tasks.init;

import io.github.kafkak3s.core.diagnostics.Texts;
import io.github.kafkak3s.operations.git.GitCheckout;
import io.github.kafkak3s.tasks.BuildModule;
import io.github.kafkak3s.tasks.Project;
import io.github.kafkak3s.tasks.ShellQuoting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The steps from a new production file to a running cluster.
 *
 * @param writtenFiles the files that {@code init} has written, starting with kafka.yaml
 * @param goalOptions the options that make other goals read that kafka.yaml
 * @param context the kubeconfig context that the file was fitted to
 */
record ProductionSteps(
    BuildModule module,
    ProductionFile file,
    List<Path> writtenFiles,
    Map<String, String> goalOptions,
    Optional<String> context) {
  private record Step(String instruction, List<String> commands) {
    Step(String instruction, String... commands) {
      this(instruction, List.of(commands));
    }
  }

  void print() {
    module.log().info("Next steps:");
    int number = 0;
    for (Step step : steps()) {
      number++;
      module.log().info(number + ". " + step.instruction());
      step.commands().forEach(command -> module.log().info("     " + command));
    }
  }

  private List<Step> steps() {
    Path output = module.paths().base().resolve(Project.DEFAULT_OUTPUT_DIRECTORY);
    String apply = "kubectl apply -k " + argument(output.resolve(file.name()));
    String status = goal("status", Map.of("kafka-k3s.wait", "600"));
    List<Step> steps = new ArrayList<>();
    steps.add(review());
    steps.add(generation());
    steps.add(
        new Step(
            "Keep a copy of the Secret files outside the cluster. No backup can be read without its password."));
    steps.add(
        new Step(
            "On each of Kafka's nodes, mount the disk, and run the mkdir command that generate has printed."));
    steps.add(firstDeployment(output, apply));
    steps.add(new Step("Run the kubectl create commands that secrets has printed."));
    if (file.needsStorageSecret()) {
      steps.add(new Step(
          "Create the Secret of the backup storage, from a file outside Git with lines such as AWS_ACCESS_KEY_ID=... and AWS_SECRET_ACCESS_KEY=...",
          "kubectl -n %s create secret generic %s --from-env-file=<file>"
              .formatted(file.name(), ProductionFile.STORAGE_SECRET)));
    }
    steps.add(new Step("Wait until clients can write.", status));
    steps.add(new Step(
        "Set bootstrap: false in " + kafkaYaml() + ", and deploy that. No pod restarts.",
        goal("generate", Map.of()),
        "git commit -m \"Disable bootstrapping\" " + argument(writtenFiles.get(0)) + " "
            + argument(output),
        apply,
        status));
    steps.add(new Step(
        "Before clients depend on the cluster, read the rest of the checklist.",
        module.goalCommand("explain", Map.of("page", "production"))));
    return steps;
  }

  private Step review() {
    List<String> placeholders = new ArrayList<>();
    if (file.survey().isEmpty()) {
      placeholders.add("the <node-...> entries with three names from kubectl get nodes");
    }
    if (file.backupRepository().isEmpty()) {
      placeholders.add(ProductionFile.REPOSITORY_PLACEHOLDER
          + " with the backup repository, such as s3:https://<host>/<bucket>");
    }
    String replace =
        placeholders.isEmpty() ? "" : " Replace " + Texts.joinWithAnd(placeholders) + ".";
    return new Step(
        "Read " + kafkaYaml() + ". Its name and its storage are hard to change later." + replace);
  }

  private Step generation() {
    List<String> commands = new ArrayList<>();
    // Outside Git, the secrets goal assumes that the manifests are deployed, and creates no backup
    // password.
    if (!GitCheckout.acceptsGitCommands(module.paths().base())) {
      commands.add("git init -b main");
    }
    commands.add(goal("generate", Map.of()));
    commands.add(goal("secrets", Map.of()));
    return new Step("Generate the manifests and the Secrets, before you commit.", commands);
  }

  private Step firstDeployment(Path output, String apply) {
    List<String> commands = new ArrayList<>();
    commands.add("git add "
        + writtenFiles.stream().map(this::argument).collect(Collectors.joining(" ")) + " "
        + argument(output));
    commands.add("git commit -m \"Add the Kafka cluster\"");
    // The commands that other goals print use the current context.
    context.ifPresent(
        name -> commands.add("kubectl config use-context " + ShellQuoting.quoteIfNeeded(name)));
    commands.add(apply);
    return new Step(
        "Commit and deploy. With Argo CD or Flux, push instead of each kubectl apply.", commands);
  }

  private String goal(String name, Map<String, String> options) {
    Map<String, String> all = new LinkedHashMap<>(goalOptions);
    all.putAll(options);
    return module.goalCommand(name, all);
  }

  private String kafkaYaml() {
    return module.paths().displayPath(writtenFiles.get(0));
  }

  private String argument(Path path) {
    return ShellQuoting.quoteIfNeeded(module.paths().displayPath(path));
  }
}
