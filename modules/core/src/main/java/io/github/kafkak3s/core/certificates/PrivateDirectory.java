package io.github.kafkak3s.core.certificates;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** A directory for secrets. Its files are created with owner-only permissions. */
public final class PrivateDirectory {
  private final Path path;

  private PrivateDirectory(Path path) {
    this.path = path;
  }

  /** Creates the directory and its parents if needed, and adds a .gitignore for all its files. */
  public static PrivateDirectory openOrCreate(Path path) throws IOException {
    Files.createDirectories(path.getParent());
    if (!Files.isDirectory(path)) {
      Files.createDirectory(path, permissionAttributes(path, "rwx------"));
      restrictAclToOwner(path, AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT);
    }
    PrivateDirectory directory = new PrivateDirectory(path);
    if (!Files.exists(directory.pathOf(".gitignore"))) {
      directory.create(".gitignore", "*\n");
    }
    return directory;
  }

  /** Returns the path of a file in this directory. The file need not exist. */
  public Path pathOf(String name) {
    return path.resolve(name);
  }

  /** Atomically creates a text file. Fails if the file exists. */
  public void create(String name, String text) throws IOException {
    writeAtomically(name, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Atomically creates a binary file. Fails if the file exists. */
  public void create(String name, byte[] content) throws IOException {
    writeAtomically(name, content);
  }

  /** Atomically creates or replaces a text file. */
  public void replace(String name, String text) throws IOException {
    writeAtomically(
        name, text.getBytes(StandardCharsets.UTF_8), StandardCopyOption.REPLACE_EXISTING);
  }

  private void writeAtomically(String name, byte[] content, StandardCopyOption... options)
      throws IOException {
    Path temporary = pathOf("." + name + ".new");
    Files.deleteIfExists(temporary);
    try {
      Files.createFile(temporary, permissionAttributes(temporary, "rw-------"));
      restrictAclToOwner(temporary);
      Files.write(temporary, content, StandardOpenOption.WRITE);
      Files.move(temporary, pathOf(name), options);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  private static FileAttribute<?>[] permissionAttributes(Path path, String permissions) {
    boolean isPosix = path.getFileSystem().supportedFileAttributeViews().contains("posix");
    return isPosix
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }

  /** Replaces the inherited ACL on Windows, which has no POSIX permissions. */
  private static void restrictAclToOwner(Path path, AclEntryFlag... flags) throws IOException {
    AclFileAttributeView view = Files.getFileAttributeView(path, AclFileAttributeView.class);
    if (view != null && Files.getFileStore(path).supportsFileAttributeView("acl")) {
      view.setAcl(List.of(AclEntry.newBuilder()
          .setType(AclEntryType.ALLOW)
          .setPrincipal(view.getOwner())
          .setPermissions(AclEntryPermission.values())
          .setFlags(flags)
          .build()));
    }
  }
}
