package io.github.kafkak3s.core.yaml;

import static io.github.kafkak3s.core.diagnostics.InputRules.UNREADABLE_INPUT;

import io.github.kafkak3s.core.diagnostics.Findings;
import io.github.kafkak3s.core.diagnostics.SourceLocation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads text files with a size limit. Errors are reported as KK0013 findings. */
public final class YamlSource {
  /**
   * The character that Java substitutes for undecodable bytes. Its presence does not prove a
   * decoding error, because a valid file can also contain this character.
   */
  private static final char REPLACEMENT = '\uFFFD';

  private YamlSource() {}

  /**
   * Reads a file and decodes it with {@link #decode}.
   *
   * @param path the file
   * @param name the file's display name
   * @return the text, or empty if an error was reported
   */
  public static Optional<String> read(
      Path path, String name, YamlLimits limits, Findings findings) {
    return readBytes(path, name, limits, findings).flatMap(bytes -> decode(bytes, name, findings));
  }

  /** Reads a file's bytes, or reports an error and returns empty. */
  public static Optional<byte[]> readBytes(
      Path path, String name, YamlLimits limits, Findings findings) {
    try {
      byte[] bytes;
      try (InputStream in = Files.newInputStream(path)) {
        bytes = in.readNBytes(limits.bytes() + 1);
      }
      if (bytes.length > limits.bytes()) {
        return reportUnreadable(
            findings,
            SourceLocation.ofFile(name),
            "the file is larger than the limit of " + (limits.bytes() >> 10) + " KiB",
            "");
      }
      return Optional.of(bytes);
    } catch (NoSuchFileException e) {
      return reportUnreadable(findings, SourceLocation.ofFile(name), describeError(e), "");
    } catch (IOException e) {
      return Files.isDirectory(path)
          ? reportUnreadable(
              findings,
              SourceLocation.ofFile(name),
              "this is a directory, not a file",
              "give the path of the file, including the file name")
          : reportUnreadable(
              findings,
              SourceLocation.ofFile(name),
              "the file cannot be read: " + describeError(e),
              "");
    }
  }

  /**
   * Decodes UTF-8, or UTF-16 with a byte order mark as written by Windows PowerShell, and strips
   * the mark. Kubernetes tools accept both encodings.
   */
  public static Optional<String> decode(byte[] bytes, String name, Findings findings) {
    Charset charset = startsWith(bytes, 0xFE, 0xFF)
        ? StandardCharsets.UTF_16BE
        : startsWith(bytes, 0xFF, 0xFE) ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8;
    boolean isUtf8 = charset.equals(StandardCharsets.UTF_8);
    int start = isUtf8 ? byteOrderMarkLength(bytes) : 2;
    String text = new String(bytes, start, bytes.length - start, charset);
    if (text.indexOf(REPLACEMENT) < 0) {
      return Optional.of(text);
    }
    ByteBuffer in = ByteBuffer.wrap(bytes, start, bytes.length - start);
    CharBuffer out = CharBuffer.allocate(in.remaining());
    CoderResult result = charset.newDecoder().decode(in, out, true);
    out.flip();
    if (result.isError()) {
      return reportUnreadable(
          findings,
          SourceLocation.afterPrefix(name, out.toString()),
          "the byte 0x%02X here is not %s"
              .formatted(bytes[in.position()] & 0xFF, isUtf8 ? charset : "UTF-16"),
          "save the file as UTF-8");
    }
    return Optional.of(out.toString());
  }

  /** Returns the length of a leading UTF-8 byte order mark: 3 or 0. */
  public static int byteOrderMarkLength(byte[] bytes) {
    return startsWith(bytes, 0xEF, 0xBB, 0xBF) ? 3 : 0;
  }

  /** Describes an I/O error for a message, without the path. */
  public static String describeError(IOException e) {
    if (e instanceof AccessDeniedException) {
      return "access denied";
    }
    if (e instanceof NoSuchFileException) {
      return "there is no such file";
    }
    if (e instanceof FileAlreadyExistsException) {
      return "another file or directory has that name";
    }
    if (e instanceof FileSystemException fault && fault.getReason() != null) {
      return fault.getReason();
    }
    boolean silent = e.getMessage() == null || e instanceof FileSystemException;
    return silent || e instanceof CharacterCodingException
        ? e.getClass().getSimpleName()
        : e.getMessage();
  }

  private static <T> Optional<T> reportUnreadable(
      Findings findings, SourceLocation location, String message, String help) {
    findings.add(UNREADABLE_INPUT, location, message, help);
    return Optional.empty();
  }

  private static boolean startsWith(byte[] bytes, int... prefix) {
    for (int i = 0; i < prefix.length; i++) {
      if (i >= bytes.length || (bytes[i] & 0xFF) != prefix[i]) {
        return false;
      }
    }
    return true;
  }
}
