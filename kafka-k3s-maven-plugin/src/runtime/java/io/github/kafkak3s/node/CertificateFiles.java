package io.github.kafkak3s.node;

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
 * The files of a mounted certificate. What they hold is used if it works; otherwise the last
 * certificate that did stays in use, and the log says why.
 *
 * <p>The last line also stands, after its time, in {@code <java.io.tmpdir>/<name of the
 * directory>.state}, for the goal {@code status}: in the log it is soon far from the end.
 */
final class CertificateFiles {
  private static final Logger LOG = LoggerFactory.getLogger(MountedCertificate.class);
  private static final long PAUSE_SECONDS = 5;

  /**
   * Kafka makes a factory for each listener and client: all of a process have one last good one.
   */
  private static final Map<Path, CertificateFiles> ALL = new ConcurrentHashMap<>();

  private final Path directory;
  private final Map<String, ?> options;
  private List<String> texts;
  private PemCertificate used;
  private String said = "";

  private CertificateFiles(Path directory, Map<String, ?> options) {
    this.directory = directory;
    this.options = options;
  }

  /** Keeps log and state up to date while nothing connects. */
  private void watch() {
    usable();
    CompletableFuture.delayedExecutor(PAUSE_SECONDS, TimeUnit.SECONDS).execute(this::watch);
  }

  /** Returns the files that the options of a listener name. */
  static CertificateFiles of(Map<String, ?> options) {
    return ALL.computeIfAbsent(Path.of((String) options.get(PemCertificate.KEYS)), directory -> {
      CertificateFiles files = new CertificateFiles(directory, options);
      files.watch();
      return files;
    });
  }

  /** Returns what the files hold, or held when it was last usable. */
  synchronized PemCertificate usable() {
    try {
      List<String> now = read();
      if (!now.equals(texts)) {
        // The kubelet may have swapped the files between two of them.
        now = read();
        PemCertificate next = new PemCertificate(now.get(0), now.get(1), now.get(2));
        if (used != null) {
          next.checkAsSuccessorOf(used, options);
        }
        used = next;
        texts = now;
      }
      String line = "New connections use the certificate in " + directory + ": " + used;
      if (isNew(line)) {
        LOG.info(line);
      }
    } catch (IOException | GeneralSecurityException | RuntimeException e) {
      String line = "The certificate in " + directory + " is refused: " + reason(e);
      if (used == null) {
        throw new KafkaException(line, e);
      }
      if (isNew(line + ". New connections still use " + used)) {
        LOG.error(said);
      }
    }
    return used;
  }

  private List<String> read() throws IOException {
    return List.of(
        read(directory.resolve("tls.crt")),
        read(directory.resolve("tls.key")),
        read(Path.of((String) options.get(PemCertificate.TRUST))));
  }

  private static String read(Path file) throws IOException {
    String text = Files.readString(file);
    if (text.isBlank()) {
      throw new IOException(file.getFileName() + " is empty");
    }
    return text;
  }

  private static String reason(Exception e) {
    return e instanceof NoSuchFileException ? e.getMessage() + " is missing" : e.getMessage();
  }

  /** Returns whether a line is not the last one; then it becomes the state. */
  private boolean isNew(String line) {
    if (line.equals(said)) {
      return false;
    }
    said = line;
    try {
      Files.writeString(
          Path.of(System.getProperty("java.io.tmpdir"), directory.getFileName() + ".state"),
          Instant.now() + " " + line + "\n");
    } catch (IOException e) {
      LOG.warn("The state of the certificate is not written: {}", e.toString());
    }
    return true;
  }
}
