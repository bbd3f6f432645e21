package io.nodewright.simulation.node;

import io.nodewright.agent.host.AgentStateDirectory;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The agent's state directory for one NodeWright on a simulated host.
final class MemoryStateTree implements AgentStateDirectory {

  @SuppressWarnings("ArrayRecordComponent") // private, and copied in both directions
  private record StoredFile(byte[] content, Instant modified) {}

  private final NavigableMap<String, StoredFile> files = new TreeMap<>();
  private final InstantSource clock;

  MemoryStateTree(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public Optional<byte[]> read(String path) {
    return Optional.ofNullable(files.get(path)).map(file -> file.content().clone());
  }

  @Override
  public boolean exists(String path) {
    return files.containsKey(path);
  }

  @Override
  public Instant modified(String path) throws NoSuchFileException {
    return existing(path).modified();
  }

  @Override
  public void write(String path, byte[] content) {
    files.put(path, new StoredFile(content.clone(), clock.instant()));
  }

  @Override
  public void delete(String path) {
    files.remove(path);
  }

  @Override
  public void rename(String path, String newName) throws NoSuchFileException {
    StoredFile file = existing(path);
    files.remove(path);
    files.put(path.substring(0, path.lastIndexOf('/') + 1) + newName, file);
  }

  /// Does nothing, because writes in memory leave no temporary files.
  @Override
  public void sweep(String directory) {}

  @Override
  public List<String> fileNames(String directory) {
    return below(directory).filter(path -> !path.contains("/")).toList();
  }

  @Override
  public List<String> directoryNames(String directory) {
    return below(directory)
        .filter(path -> path.contains("/"))
        .map(path -> path.substring(0, path.indexOf('/')))
        .distinct()
        .toList();
  }

  @Override
  public String displayPath(String path) {
    return path;
  }

  private Stream<String> below(String directory) {
    String prefix = directory.isEmpty() || directory.endsWith("/") ? directory : directory + "/";
    return files.tailMap(prefix).keySet().stream()
        .takeWhile(path -> path.startsWith(prefix))
        .map(path -> path.substring(prefix.length()));
  }

  private StoredFile existing(String path) throws NoSuchFileException {
    StoredFile file = files.get(path);
    if (file == null) {
      throw new NoSuchFileException(path);
    }
    return file;
  }
}
