package io.github.kafkak3s.sequences;

import io.github.kafkak3s.brokers.local.RunDirectory;
import io.github.kafkak3s.core.yaml.YamlNode;
import io.github.kafkak3s.manifests.bundle.Bundle;
import io.github.kafkak3s.sequences.Clients.StoredRecord;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;

/** Runs the workloads of a bundle. The caller decides when each Job and CronJob gets its turn. */
final class LocalDeployment {
  private final String address;
  private final PrintStream log;
  private final Namespace namespace;
  private final EmbeddedBroker broker;
  private final ProvisionerPod provisioner;
  private Clients clients;
  private String brokerConfig = "";
  private String completedCheck = "";
  private boolean killsNextJob;

  LocalDeployment(Path root, String address, PrintStream log) throws GeneralSecurityException {
    this.address = address;
    this.log = log;
    namespace = new Namespace(root, address);
    broker = new EmbeddedBroker(root.resolve("server.properties"));
    provisioner = new ProvisionerPod(namespace, log);
  }

  Clients clients() {
    return clients;
  }

  ProvisionerPod provisioner() {
    return provisioner;
  }

  void apply(Bundle bundle) {
    namespace.apply(bundle);
  }

  void restartBrokerIfOutdated() throws Exception {
    if (!namespace.prepareBroker().equals(brokerConfig)) {
      restartBroker();
    }
  }

  /** Restarts the broker, and replaces the given disks with empty disks. */
  void restartBroker(int... lostDisks) throws Exception {
    stopBroker();
    for (int disk : lostDisks) {
      RunDirectory.deleteRecursively(namespace.disk(disk));
    }
    brokerConfig = namespace.prepareBroker();
    broker.start(brokerConfig);
    clients = new Clients(address);
    clients.awaitMetadata();
  }

  private void stopBroker() throws ReflectiveOperationException {
    if (clients != null) {
      clients.close();
    }
    broker.stop();
  }

  /** Deletes all pods and Jobs. */
  void delete() throws Exception {
    completedCheck = "";
    provisioner.delete();
    stopBroker();
  }

  /** Returns the records that Kafka serves after its next retention check. */
  Set<StoredRecord> records() throws Exception {
    clients.awaitMetadata();
    broker.runRetentionCheck();
    return clients.readAll();
  }

  void setKillsNextJob(boolean kills) {
    killsNextJob = kills;
  }

  /** Runs the check, unless a Job of that name has completed. */
  void runCheckJob() throws Exception {
    YamlNode job = namespace.find("Job", "kafka-check").orElseThrow();
    String name = job.textAt("metadata", "name");
    if (!name.equals(completedCheck) && run(job).hasSucceeded()) {
      completedCheck = name;
    }
  }

  /** Runs the declared restore, whose finished Job Argo CD and Flux keep recreating. */
  JobResult runRestoreJob() throws Exception {
    Optional<YamlNode> job = namespace.find("Job", "kafka-restore");
    return job.isPresent() ? run(job.get()) : JobResult.NOT_RUN;
  }

  JobResult runCronJob(String name) throws Exception {
    Optional<YamlNode> cronJob = namespace
        .find("CronJob", name)
        .filter(each -> !each.textAt("spec", "suspend").equals("true"));
    return cronJob.isPresent() ? run(cronJob.get().at("spec", "jobTemplate")) : JobResult.NOT_RUN;
  }

  private JobResult run(YamlNode job) throws Exception {
    YamlNode pod = job.at("spec", "template", "spec");
    String command = pod.textAt("containers", "0", "name");
    Path work = namespace.disk(0).resolve("kafka-k3s-backup");
    Path report = work.resolve(command.equals("backup") ? "backup.report" : "restore.report");
    Optional<FileTime> previousReport = modificationTime(report);
    Set<String> topics = clients.topics();
    log.println("  " + command);
    Program program = namespace.start(pod, namespace.createPodDirectory());
    try {
      Violation.await("the end of the " + command + " Job", () -> {
        if (killsNextJob
            && (Files.exists(work.resolve("links")) || !topics.containsAll(clients.topics()))) {
          killsNextJob = false;
          return true;
        }
        return program.hasEnded();
      });
    } finally {
      program.terminate();
      log.print(program.output().indent(4));
    }
    boolean isStale = modificationTime(report).equals(previousReport);
    return new JobResult(
        program.exitCode(), isStale ? new Properties() : Namespace.readProperties(report));
  }

  private static Optional<FileTime> modificationTime(Path file) throws IOException {
    return Files.exists(file) ? Optional.of(Files.getLastModifiedTime(file)) : Optional.empty();
  }
}
