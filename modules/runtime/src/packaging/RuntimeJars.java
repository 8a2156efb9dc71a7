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
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HexFormat;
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
 * Builds the jars of each program under {@code src/main/java}. A program has the classes of its
 * package, and the classes of other packages that those classes use.
 *
 * <p>A program that does not fit into one ConfigMap becomes a chain of jars. Only the first jar is
 * on the class path. The {@code Class-Path} attribute of each jar names the next jar, whose file
 * name contains its digest, and the main class is in the last jar. The JVM therefore finds the main
 * class only if every jar of the same build is present, and has opened them all by then.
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

  /** The size limit of a jar's entries. In Base64, such a jar fits into a ConfigMap of 200 kB. */
  private static final int MAX_JAR_BYTES = 145_000;

  /** The size of the two headers of a zip entry, without the name that both contain. */
  private static final int ENTRY_HEADER_BYTES = 76;

  private static final int DIGEST_BYTES_IN_NAME = 8;

  private static final Map<String, String> MANIFEST_ATTRIBUTES =
      Map.of("node", "Premain-Class: io.github.kafkak3s.node.NodeAgent\r\n");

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
   * @param arguments the source root, a scratch directory, the module's class output directory, and
   *     any further directories with shared sources
   */
  public static void main(String[] arguments) throws IOException, NoSuchAlgorithmException {
    Path sources = Path.of(arguments[0]);
    Path classes = Path.of(arguments[1]);
    Path output = Path.of(arguments[2]);
    deleteContents(Files.createDirectories(classes));
    List<Path> sourceFiles = new ArrayList<>(files(sources));
    for (int i = 3; i < arguments.length; i++) {
      sourceFiles.addAll(files(Path.of(arguments[i])));
    }
    compile(sourceFiles, classes);
    try (Stream<Path> packages = Files.list(classes.resolve(ROOT_PACKAGE))) {
      for (Path directory : packages.toList()) {
        String name = directory.getFileName().toString();
        if (!name.equals(SHARED_PACKAGE)) {
          Map<String, byte[]> jars = chain(name, split(entries(classes, files(directory))));
          if (name.equals("node")) {
            jars.put("embedded-node.jar", embeddedNodeJar(classes, directory));
          }
          writeJars(output.resolve(ROOT_PACKAGE).resolve(name), jars);
        }
      }
    }
  }

  /**
   * Returns the part of {@code node.jar} that pods with defaults version 7 or earlier use. Their
   * jar shares a ConfigMap with Kafka's config, which has no room for the whole program.
   */
  private static byte[] embeddedNodeJar(Path classes, Path directory) throws IOException {
    List<Path> entryPoints = Stream.of("EmptyDisk", "MountedCertificate", "ReadinessAgent")
        .map(name -> directory.resolve(name + ".class"))
        .toList();
    return jar(
        "Premain-Class: io.github.kafkak3s.node.ReadinessAgent\r\n", entries(classes, entryPoints));
  }

  /** Divides the classes of a program among its jars, with the main class in the last jar. */
  private static List<Map<String, byte[]>> split(Map<String, byte[]> classes) throws IOException {
    List<String> names = new ArrayList<>(classes.keySet());
    names.sort(Comparator.comparing(name -> !hasMainMethod(classes.get(name))));
    Deque<Map<String, byte[]>> parts = new ArrayDeque<>();
    int room = 0;
    for (String name : names) {
      int size = deflate(classes.get(name)).length + 2 * name.length() + ENTRY_HEADER_BYTES;
      if (size > room) {
        parts.addFirst(new TreeMap<>());
        room = MAX_JAR_BYTES;
      }
      parts.getFirst().put(name, classes.get(name));
      room -= size;
    }
    return List.copyOf(parts);
  }

  /** Looks for the method's name, with its length, and its descriptor in the constant pool. */
  private static boolean hasMainMethod(byte[] classFile) {
    String constants = new String(classFile, ISO_8859_1);
    return constants.contains("\0\4main") && constants.contains("([Ljava/lang/String;)V");
  }

  /** Returns the linked jars of a program by file name. */
  private static Map<String, byte[]> chain(String program, List<Map<String, byte[]>> parts)
      throws IOException, NoSuchAlgorithmException {
    Map<String, byte[]> jars = new TreeMap<>();
    String link = "";
    for (int number = parts.size(); number > 1; number--) {
      byte[] jar = jar(link, parts.get(number - 1));
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(jar);
      String name = program + "-" + number + "-"
          + HexFormat.of().formatHex(digest, 0, DIGEST_BYTES_IN_NAME) + ".jar";
      jars.put(name, jar);
      link = "Class-Path: " + name + "\r\n";
    }
    jars.put(
        program + ".jar", jar(MANIFEST_ATTRIBUTES.getOrDefault(program, "") + link, parts.get(0)));
    return jars;
  }

  /** Sorts the entries by name, which puts the manifest first, as the jar format requires. */
  private static byte[] jar(String attributes, Map<String, byte[]> classes) throws IOException {
    Map<String, byte[]> entries = new TreeMap<>(classes);
    String manifest = "Manifest-Version: 1.0\r\n" + attributes + "\r\n";
    entries.put("META-INF/MANIFEST.MF", manifest.getBytes(UTF_8));
    return zip(entries);
  }

  /** Replaces the jars in a directory. */
  private static void writeJars(Path directory, Map<String, byte[]> jars) throws IOException {
    for (Path file : files(Files.createDirectories(directory))) {
      String name = file.getFileName().toString();
      if (name.endsWith(".jar") && !jars.containsKey(name)) {
        Files.delete(file);
      }
    }
    for (Map.Entry<String, byte[]> jar : jars.entrySet()) {
      Path file = directory.resolve(jar.getKey());
      // A new modification time would make Maven recompile every module that depends on this one.
      if (!Files.exists(file) || !Arrays.equals(jar.getValue(), Files.readAllBytes(file))) {
        Files.write(file, jar.getValue());
      }
    }
  }

  private static void compile(List<Path> sources, Path classes) throws IOException {
    List<String> command = new ArrayList<>(List.of("--release", JAVA_RELEASE));
    command.addAll(List.of("-encoding", "UTF-8", "-g:lines,source", "-proc:none", "-nowarn"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of("-d", classes.toString()));
    // The shared sources can be below the source root.
    sources.stream()
        .map(source -> source.toAbsolutePath().normalize().toString())
        .distinct()
        .forEach(command::add);
    PrintWriter log = new PrintWriter(System.err, true, UTF_8);
    if (!BatchCompiler.compile(command.toArray(String[]::new), log, log, null)) {
      throw new IOException("The runtime does not compile for Java " + JAVA_RELEASE);
    }
  }

  /** Returns some classes and the runtime classes that they use, by entry name. */
  private static Map<String, byte[]> entries(Path classes, List<Path> roots) throws IOException {
    Map<String, byte[]> entries = new TreeMap<>();
    Deque<Path> pending = new ArrayDeque<>(roots);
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

  private static void deleteContents(Path directory) throws IOException {
    try (Stream<Path> paths = Files.walk(directory)) {
      for (Path path : paths.skip(1).sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> paths = Files.walk(directory)) {
      return paths.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
