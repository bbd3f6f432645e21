package io.nodewright.agent.host;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The agent's state or log directory on the host. Symlinks in the directory's own path are
/// followed, but below it the agent refuses to read or write through symlinks and special files.
/// Files get mode 0600 and directories 0755. Writes go to a temporary file that is synced and
/// renamed into place.
///
/// Paths are relative and separated by `/`; empty components are ignored.
public final class SymlinkSafeTree implements AgentStateDirectory {

  private static final FileAttribute<Set<PosixFilePermission>> PRIVATE =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
  private final HostRoot root;
  private final String hostPath;
  private final TempFiles tempFiles;
  private final Path base;

  /// Resolves the directory without creating it.
  ///
  /// @throws IOException if a symlink in `hostPath` cannot be followed
  public SymlinkSafeTree(HostRoot root, String hostPath, TempFiles tempFiles) throws IOException {
    this.root = root;
    this.hostPath = hostPath;
    this.tempFiles = tempFiles;
    this.base = root.resolve(hostPath);
  }

  /// The file's content; empty if it does not exist. Oversized files are truncated by
  /// [BoundedFileReader].
  ///
  /// @throws IOException if the path contains a symlink or is not a regular file
  @Override
  public Optional<byte[]> read(String path) throws IOException {
    Path file = walk(path);
    if (!isRegularFile(file)) {
      return Optional.empty();
    }
    try {
      return Optional.of(BoundedFileReader.of(file));
    } catch (NoSuchFileException e) {
      return Optional.empty(); // another agent just removed it
    }
  }

  @Override
  public boolean exists(String path) throws IOException {
    return isRegularFile(walk(path));
  }

  /// Replaces the file atomically and durably. A failure leaves no temporary file behind.
  @Override
  public void write(String path, byte[] content) throws IOException {
    Path file = walkCreating(path);
    isRegularFile(file); // throws on a symlink, directory or special file
    Path fresh = tempFiles.beside(file);
    try {
      fill(fresh, content);
      Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
      TempFiles.sync(file.resolveSibling("."));
    } catch (IOException e) {
      Files.deleteIfExists(fresh);
      throw e;
    }
  }

  @Override
  public void delete(String path) throws IOException {
    Path file = walk(path);
    if (isRegularFile(file) && Files.deleteIfExists(file)) {
      TempFiles.sync(file.resolveSibling("."));
    }
  }

  @Override
  public void rename(String path, String newName) throws IOException {
    Path file = walk(path);
    Files.move(file, file.resolveSibling(newName), StandardCopyOption.ATOMIC_MOVE);
    TempFiles.sync(file.resolveSibling("."));
  }

  @Override
  public void sweep(String directory) throws IOException {
    Path at = walk(directory);
    if (!requireDirectory(at)) {
      return;
    }
    tempFiles.sweep(at);
    try (Stream<Path> entries = Files.list(at)) {
      for (Path entry : (Iterable<Path>) entries::iterator) {
        if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
          sweep(directory + "/" + entry.getFileName());
        }
      }
    }
  }

  /// Creates a new file for streaming output.
  ///
  /// @throws FileAlreadyExistsException if anything already has that name
  public OutputStream create(String path) throws IOException {
    Path file = walkCreating(path);
    Set<StandardOpenOption> options =
        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    return Channels.newOutputStream(FileChannel.open(file, options, PRIVATE));
  }

  @Override
  public Instant modified(String path) throws IOException {
    return Files.getLastModifiedTime(walk(path), LinkOption.NOFOLLOW_LINKS).toInstant();
  }

  @Override
  public List<String> fileNames(String directory) throws IOException {
    return names(directory, entry -> Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS));
  }

  @Override
  public List<String> directoryNames(String directory) throws IOException {
    return names(directory, entry -> Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS));
  }

  private List<String> names(String directory, Predicate<Path> wanted) throws IOException {
    Path at = walk(directory);
    List<String> names = new ArrayList<>();
    if (!requireDirectory(at)) {
      return names;
    }
    try (Stream<Path> entries = Files.list(at)) {
      for (Path entry : (Iterable<Path>) entries::iterator) {
        if (wanted.test(entry)) {
          names.add(String.valueOf(entry.getFileName()));
        }
      }
    }
    return names;
  }

  @Override
  public String displayPath(String path) {
    return hostPath + "/" + path;
  }

  private Path walk(String path) throws IOException {
    Path at = base;
    requireDirectory(at);
    List<String> components = components(path);
    for (int i = 0; i < components.size(); i++) {
      at = HostRoot.child(at, components.get(i));
      if (i < components.size() - 1) {
        requireDirectory(at);
      }
    }
    return at;
  }

  private Path walkCreating(String path) throws IOException {
    Path at = root.createDirectories(hostPath);
    List<String> components = components(path);
    for (int i = 0; i < components.size(); i++) {
      at = HostRoot.child(at, components.get(i));
      if (i < components.size() - 1 && !requireDirectory(at)) {
        HostRoot.newDirectory(at);
        TempFiles.sync(at.resolveSibling("."));
      }
    }
    return at;
  }

  private static List<String> components(String path) {
    List<String> components = new ArrayList<>();
    for (String component : path.split("/", -1)) {
      if (component.equals("..")) {
        if (components.isEmpty()) {
          throw new IllegalArgumentException("a path below the agent's state climbs: " + path);
        }
        components.removeLast(); // a step path may contain ".."
      } else if (!component.isEmpty() && !component.equals(".")) {
        components.add(component);
      }
    }
    return components;
  }

  /// Whether the directory exists. Throws if the path is anything other than a directory.
  private boolean requireDirectory(Path directory) throws IOException {
    Optional<BasicFileAttributes> found = attributes(directory);
    if (found.isPresent() && !found.get().isDirectory()) {
      throw new IOException("\"" + root.hostPath(directory) + "\" is not a directory");
    }
    return found.isPresent();
  }

  /// Whether the file exists. Throws if the path is anything other than a regular file.
  private boolean isRegularFile(Path file) throws IOException {
    Optional<BasicFileAttributes> found = attributes(file);
    if (found.isPresent() && !found.get().isRegularFile()) {
      throw new IOException("\"" + root.hostPath(file) + "\" is not a regular file");
    }
    return found.isPresent();
  }

  private Optional<BasicFileAttributes> attributes(Path path) throws IOException {
    BasicFileAttributes attributes;
    try {
      attributes = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
    if (attributes.isSymbolicLink()) {
      throw new IOException("\"" + root.hostPath(path) + "\" is a symbolic link");
    }
    return Optional.of(attributes);
  }

  private static void fill(Path fresh, byte[] content) throws IOException {
    Set<StandardOpenOption> options =
        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    try (FileChannel channel = FileChannel.open(fresh, options, PRIVATE)) {
      ByteBuffer left = ByteBuffer.wrap(content);
      while (left.hasRemaining()) {
        channel.write(left);
      }
      channel.force(true);
    }
  }
}
