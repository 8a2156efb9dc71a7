package io.github.kafkak3s.core.yaml;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.github.kafkak3s.Requirement;
import io.github.kafkak3s.Requires;
import io.github.kafkak3s.core.diagnostics.Finding;
import io.github.kafkak3s.core.diagnostics.Findings;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class YamlSourceTest {
  private final Path directory =
      Jimfs.newFileSystem(Configuration.unix()).getRootDirectories().iterator().next();
  private final Findings findings = new Findings();

  @Test
  void stripsOnlyLeadingByteOrderMark() throws IOException {
    assertEquals(
        Optional.of("a: \u00E9\uD83D\uDE00\r\n\uFEFF"),
        writeAndRead("\uFEFFa: \u00E9\uD83D\uDE00\r\n\uFEFF".getBytes(StandardCharsets.UTF_8)));
    assertEquals(Optional.of(""), writeAndRead(new byte[0]));
    assertEquals(List.of(), messages());
  }

  @Test
  void readsUtf16WithByteOrderMark() throws IOException {
    for (var charset : List.of(StandardCharsets.UTF_16BE, StandardCharsets.UTF_16LE)) {
      assertEquals(
          Optional.of("a: \u00E9\uD83D\uDE00\r\n"),
          writeAndRead("\uFEFFa: \u00E9\uD83D\uDE00\r\n".getBytes(charset)));
    }
    assertEquals(List.of(), messages());
    byte[] half = "\uFEFFa: 1\nb".getBytes(StandardCharsets.UTF_16LE);
    assertEquals(Optional.empty(), writeAndRead(Arrays.copyOf(half, half.length - 1)));
    assertEquals(
        List.of("kafka.yaml:2:1: error KK0013 unreadable-input: the byte 0x62 here is not UTF-16"),
        messages());
  }

  @Test
  void reportsFirstInvalidUtf8Byte() throws IOException {
    assertEquals(
        Optional.empty(),
        writeAndRead("a: 1\nb: \u00E9\uD83D\uDE00\u00FC".getBytes(StandardCharsets.UTF_8), 1));
    assertEquals(
        Optional.empty(), writeAndRead("na\u00EFve: 1\n".getBytes(StandardCharsets.ISO_8859_1), 0));
    assertEquals(
        List.of(
            "kafka.yaml:1:3: error KK0013 unreadable-input: the byte 0xEF here is not UTF-8",
            "kafka.yaml:2:6: error KK0013 unreadable-input: the byte 0xC3 here is not UTF-8"),
        messages());
  }

  @Test
  void enforcesSizeLimitInAnyLocale() throws IOException {
    byte[] most = new byte[1 << 20];
    Arrays.fill(most, (byte) 'x');
    assertTrue(writeAndRead(most).isPresent());
    Locale before = Locale.getDefault();
    try {
      Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
      assertEquals(Optional.empty(), writeAndRead(Arrays.copyOf(most, (1 << 20) + 1)));
      assertEquals(Optional.empty(), writeAndRead(new byte[10 << 20]));
    } finally {
      Locale.setDefault(before);
    }
    assertEquals(
        List.of(
            "kafka.yaml: error KK0013 unreadable-input: the file is larger than the limit of 1024 KiB"),
        messages());
  }

  @Test
  @Requires(Requirement.POSIX)
  void reportsMissingFileDirectoryAndSymlinkLoop() throws IOException {
    Files.createDirectory(directory.resolve("dir"));
    Files.createSymbolicLink(directory.resolve("loop"), directory.resolve("loop"));
    for (String name : List.of("absent", "dir", "loop")) {
      assertEquals(
          Optional.empty(),
          YamlSource.read(directory.resolve(name), name, YamlLimits.KAFKA_YAML, findings));
    }
    List<String> messages = messages();
    assertEquals("absent: error KK0013 unreadable-input: there is no such file", messages.get(0));
    assertEquals(
        "dir: error KK0013 unreadable-input: this is a directory, not a file", messages.get(1));
    assertTrue(messages
        .get(2)
        .startsWith("loop: error KK0013 unreadable-input: the file cannot be read: "));
    assertEquals(3, messages.size());
  }

  @Test
  void errorReasonsOmitPath() {
    assertEquals("access denied", YamlSource.describeError(new AccessDeniedException("/secret")));
    assertEquals(
        "there is no such file", YamlSource.describeError(new NoSuchFileException("/secret")));
    assertEquals(
        "another file or directory has that name",
        YamlSource.describeError(new FileAlreadyExistsException("/secret")));
    assertEquals(
        "No space left on device",
        YamlSource.describeError(
            new FileSystemException("/secret", null, "No space left on device")));
    assertEquals(
        "FileSystemLoopException",
        YamlSource.describeError(new FileSystemLoopException("/secret")));
    assertEquals(
        "out of disk space", YamlSource.describeError(new IOException("out of disk space")));
    assertEquals("IOException", YamlSource.describeError(new IOException()));
  }

  @Property(tries = 4_000)
  void arbitraryBytesYieldTextOrOneFinding(@ForAll ByteOrderMark mark, @ForAll byte[] rest) {
    byte[] bytes = Arrays.copyOf(mark.bytes, mark.bytes.length + rest.length);
    System.arraycopy(rest, 0, bytes, mark.bytes.length, rest.length);
    Findings found = new Findings();
    Optional<String> text = YamlSource.decode(bytes, "f", found);
    assertEquals(text.isPresent() ? 0 : 1, found.sorted().size());
    text.ifPresent(decoded -> {
      // The random bytes may themselves start with a byte order mark.
      ByteOrderMark first = mark == ByteOrderMark.NONE ? ByteOrderMark.detect(rest) : mark;
      byte[] again = decoded.getBytes(first.charset);
      assertArrayEquals(Arrays.copyOfRange(bytes, first.bytes.length, bytes.length), again);
    });
  }

  /** The supported byte order marks. */
  private enum ByteOrderMark {
    NONE(StandardCharsets.UTF_8, ""),
    UTF_8(StandardCharsets.UTF_8, "\uFEFF"),
    UTF_16BE(StandardCharsets.UTF_16BE, "\uFEFF"),
    UTF_16LE(StandardCharsets.UTF_16LE, "\uFEFF");

    private final Charset charset;
    private final byte[] bytes;

    ByteOrderMark(Charset charset, String mark) {
      this.charset = charset;
      this.bytes = mark.getBytes(charset);
    }

    private static ByteOrderMark detect(byte[] file) {
      return Stream.of(UTF_8, UTF_16BE, UTF_16LE)
          .filter(mark -> Arrays.equals(mark.bytes, Arrays.copyOf(file, mark.bytes.length)))
          .findFirst()
          .orElse(NONE);
    }
  }

  private Optional<String> writeAndRead(byte[] bytes) throws IOException {
    return writeAndRead(bytes, 0);
  }

  private Optional<String> writeAndRead(byte[] bytes, int bytesToDrop) throws IOException {
    Path file = directory.resolve("kafka.yaml");
    Files.write(file, Arrays.copyOf(bytes, bytes.length - bytesToDrop));
    return YamlSource.read(file, "kafka.yaml", YamlLimits.KAFKA_YAML, findings);
  }

  private List<String> messages() {
    return findings.sorted().stream().map(Finding::toString).toList();
  }
}
