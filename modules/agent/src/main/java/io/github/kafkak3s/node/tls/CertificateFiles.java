package io.github.kafkak3s.node.tls;

import io.github.kafkak3s.node.MountedCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the files of a mounted certificate. A new certificate is used if it is valid. Otherwise
 * the last valid certificate stays in use, and the reason is logged.
 *
 * <p>The latest log message is also written, with a timestamp, to
 * {@code <java.io.tmpdir>/<directory name>.state}. The {@code status} goal reads that file, because
 * the message soon scrolls out of the log. The file's second line records the last CA change.
 */
public final class CertificateFiles {
  private static final Logger LOG = LoggerFactory.getLogger(MountedCertificate.class);
  private static final long PAUSE_SECONDS = 5;

  /**
   * The watchers, one per certificate directory. Kafka creates an SSL engine factory for each
   * listener and client, and all factories must share the last valid certificate.
   */
  private static final Map<Path, CertificateFiles> WATCHERS = new ConcurrentHashMap<>();

  private final Path directory;
  private final Map<String, ?> options;
  private List<String> texts;
  private PemCertificate used;
  private String lastMessage = "";
  private String caChange = "";

  private CertificateFiles(Path directory, Map<String, ?> options) {
    this.directory = directory;
    this.options = options;
  }

  /**
   * Polls the files, so that the log and the state file stay up to date even if no client connects.
   */
  private void pollPeriodically() {
    latestValidCertificate();
    CompletableFuture.delayedExecutor(PAUSE_SECONDS, TimeUnit.SECONDS)
        .execute(this::pollPeriodically);
  }

  /** Returns the watcher for the keystore directory in a listener's config. */
  public static CertificateFiles watcherFor(Map<String, ?> options) {
    return WATCHERS.computeIfAbsent(
        Path.of((String) options.get(PemCertificate.KEYSTORE_LOCATION)), directory -> {
          CertificateFiles files = new CertificateFiles(directory, options);
          files.pollPeriodically();
          return files;
        });
  }

  /**
   * Returns the mounted certificate, or the last valid certificate if the mounted files are
   * invalid.
   */
  public synchronized PemCertificate latestValidCertificate() {
    try {
      List<String> now = readPemFiles();
      if (!now.equals(texts)) {
        // Read the files again, because the kubelet may have replaced them partway through the
        // first read.
        now = readPemFiles();
        PemCertificate next = new PemCertificate(now.get(0), now.get(1), now.get(2));
        if (used != null) {
          next.checkCanReplace(used, options);
          if (next.isUntrustedByCasOf(used)) {
            recordCaChange();
          }
        }
        used = next;
        texts = now;
      }
      String line = "New connections use the certificate in " + directory + ": " + used;
      if (writeStateIfChanged(line)) {
        LOG.info(line);
      }
    } catch (IOException | GeneralSecurityException | RuntimeException e) {
      String line = "The certificate in " + directory + " is refused: " + describeFailure(e);
      if (used == null) {
        throw new KafkaException(line, e);
      }
      if (writeStateIfChanged(line + ". New connections still use " + used)) {
        LOG.error(lastMessage);
      }
    }
    return used;
  }

  /**
   * Logs and records that the CA has changed. The new certificate is used anyway, because the
   * previous certificate will expire and pods that restart can only use the new certificate.
   */
  private void recordCaChange() {
    String line = "The CA in " + directory
        + " changed: clients that trust only the previous ca.crt cannot open connections";
    LOG.warn(line);
    caChange = Instant.now() + " " + line + "\n";
  }

  private List<String> readPemFiles() throws IOException {
    return List.of(
        readPemFile(directory.resolve("tls.crt")),
        readPemFile(directory.resolve("tls.key")),
        readPemFile(Path.of((String) options.get(PemCertificate.TRUSTSTORE_LOCATION))));
  }

  private static String readPemFile(Path file) throws IOException {
    String text = Files.readString(file);
    if (text.isBlank()) {
      throw new IOException(file.getFileName() + " is empty");
    }
    return text;
  }

  private static String describeFailure(Exception e) {
    return e instanceof NoSuchFileException ? e.getMessage() + " is missing" : e.getMessage();
  }

  /**
   * Writes the message to the state file if it differs from the previous message, and returns
   * whether it did.
   */
  private boolean writeStateIfChanged(String line) {
    if (line.equals(lastMessage)) {
      return false;
    }
    lastMessage = line;
    try {
      Files.writeString(
          Path.of(System.getProperty("java.io.tmpdir"), directory.getFileName() + ".state"),
          Instant.now() + " " + line + "\n" + caChange);
    } catch (IOException e) {
      LOG.warn("The state of the certificate is not written: {}", e.toString());
    }
    return true;
  }
}
