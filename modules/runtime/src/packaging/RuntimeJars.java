import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.jcraft.jzlib.Deflater;
import com.jcraft.jzlib.DeflaterOutputStream;
import com.jcraft.jzlib.JZlib;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.eclipse.jdt.core.compiler.batch.BatchCompiler;

/**
 * Builds one jar for each program under {@code src/main/java}. A jar has the classes of the
 * program's package, and the classes of other packages that those classes use.
 *
 * <p>Users commit these jars in their bundles, so the bytes must not depend on the JDK that builds
 * the plugin. The output of javac and of the JDK's zlib differs between JDKs. This program uses
 * fixed versions of the Eclipse compiler and of JZlib instead.
 */
public final class RuntimeJars {
  private static final String ROOT_PACKAGE = "io/github/kafkak3s";

  /** The package with the code that the programs share, which gets no jar. */
  private static final String SHARED_PACKAGE = "program";

  /** Matches the name of a runtime class in the constant pool of a class file. */
  private static final Pattern CLASS_NAME = Pattern.compile(ROOT_PACKAGE + "(/[\\w$]+)+");

  /**
   * The Java release to compile for, which is the oldest release that a supported Kafka image may
   * contain.
   */
  private static final String JAVA_RELEASE = "11";

  private static final Map<String, String> MANIFEST_ATTRIBUTES =
      Map.of("node", "Premain-Class: io.github.kafkak3s.node.ReadinessAgent\r\n");

  /**
   * The timestamp of every jar entry. A zip file stores local time, so a fixed local time gives the
   * same bytes in every time zone.
   */
  private static final long ENTRY_TIME = LocalDateTime.of(2000, 1, 1, 0, 0)
      .atZone(ZoneId.systemDefault())
      .toInstant()
      .toEpochMilli();

  private RuntimeJars() {}

  /**
   * Compiles the runtime against this program's class path, and writes the jars.
   *
   * @param arguments the source root, a scratch directory, and the module's class output directory
   */
  public static void main(String[] arguments) throws IOException {
    Path sources = Path.of(arguments[0]);
    Path classes = Path.of(arguments[1]);
    Path output = Path.of(arguments[2]);
    for (Path stale : files(Files.createDirectories(classes))) {
      Files.delete(stale);
    }
    compile(sources, classes);
    try (Stream<Path> packages = Files.list(classes.resolve(ROOT_PACKAGE))) {
      for (Path directory : packages.toList()) {
        String name = directory.getFileName().toString();
        if (name.equals(SHARED_PACKAGE)) {
          continue;
        }
        Map<String, byte[]> entries = entries(classes, directory);
        if (name.equals("backup")) {
          // Together, these classes exceed the size of a ConfigMap that kubectl can apply.
          Map<String, byte[]> placement = new TreeMap<>(entries);
          placement.keySet().removeIf(entry -> !entry.startsWith(ROOT_PACKAGE + "/provision/"));
          entries.keySet().removeAll(placement.keySet());
          writeJar(output, "placement", placement);
        }
        writeJar(output, name, entries);
      }
    }
  }

  /**
   * Writes the entries sorted by name, which puts the manifest first, as the jar format requires.
   */
  private static void writeJar(Path output, String name, Map<String, byte[]> classes)
      throws IOException {
    Map<String, byte[]> entries = new TreeMap<>(classes);
    String manifest =
        "Manifest-Version: 1.0\r\n" + MANIFEST_ATTRIBUTES.getOrDefault(name, "") + "\r\n";
    entries.put("META-INF/MANIFEST.MF", manifest.getBytes(UTF_8));
    Path jar = output.resolve(ROOT_PACKAGE).resolve(name).resolve(name + ".jar");
    Files.createDirectories(jar.getParent());
    byte[] content = zip(entries);
    // A new modification time would make Maven recompile every module that depends on this module.
    if (!Files.exists(jar) || !Arrays.equals(content, Files.readAllBytes(jar))) {
      Files.write(jar, content);
    }
  }

  private static void compile(Path sources, Path classes) throws IOException {
    List<String> command = new ArrayList<>(List.of("--release", JAVA_RELEASE));
    command.addAll(List.of("-encoding", "UTF-8", "-g:lines,source", "-proc:none", "-nowarn"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of("-d", classes.toString()));
    files(sources).forEach(source -> command.add(source.toString()));
    PrintWriter log = new PrintWriter(System.err, true, UTF_8);
    if (!BatchCompiler.compile(command.toArray(String[]::new), log, log, null)) {
      throw new IOException("The runtime does not compile for Java " + JAVA_RELEASE);
    }
  }

  /** Returns the classes of a package and the runtime classes that they use, by entry name. */
  private static Map<String, byte[]> entries(Path classes, Path directory) throws IOException {
    Map<String, byte[]> entries = new TreeMap<>();
    Deque<Path> pending = new ArrayDeque<>(files(directory));
    while (!pending.isEmpty()) {
      Path file = pending.remove();
      String entry = classes.relativize(file).toString().replace(File.separatorChar, '/');
      if (!entries.containsKey(entry)) {
        byte[] content = Files.readAllBytes(file);
        entries.put(entry, content);
        CLASS_NAME
            .matcher(new String(content, ISO_8859_1))
            .results()
            .map(used -> classes.resolve(used.group() + ".class"))
            .filter(Files::exists)
            .forEach(pending::add);
      }
    }
    return entries;
  }

  private static byte[] zip(Map<String, byte[]> entries) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(bytes)) {
      for (Map.Entry<String, byte[]> file : entries.entrySet()) {
        byte[] deflated = deflate(file.getValue());
        CRC32 crc = new CRC32();
        crc.update(file.getValue());
        ZipArchiveEntry entry = new ZipArchiveEntry(file.getKey());
        entry.setMethod(ZipEntry.DEFLATED);
        entry.setTime(ENTRY_TIME);
        entry.setCrc(crc.getValue());
        entry.setSize(file.getValue().length);
        entry.setCompressedSize(deflated.length);
        zip.addRawArchiveEntry(entry, new ByteArrayInputStream(deflated));
      }
    }
    return bytes.toByteArray();
  }

  private static byte[] deflate(byte[] content) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Deflater deflater = new Deflater(JZlib.Z_BEST_COMPRESSION, /* nowrap= */ true);
    try (OutputStream out = new DeflaterOutputStream(bytes, deflater)) {
      out.write(content);
    }
    return bytes.toByteArray();
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> paths = Files.walk(directory)) {
      return paths.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
