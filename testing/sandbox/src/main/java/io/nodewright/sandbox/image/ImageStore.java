package io.nodewright.sandbox.image;

import io.nodewright.sandbox.binaries.ProgramCache;
import io.nodewright.sandbox.machine.RootSkeleton;
import io.nodewright.sandbox.process.FolderCopy;
import io.nodewright.sandbox.process.FolderRemoval;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// The images available to a sandbox's pods. An added image can be used immediately.
public final class ImageStore {
  private static final String BASE = "base";

  /// The agent's AOT caches, which are shared between sandboxes.
  private static final Path AGENT_CACHES =
      ProgramCache.caches(System.getenv()).resolve("nodewright-agent");

  private final Path folder;
  private final ImageInbox inbox;
  private final Map<String, Image> images = new ConcurrentHashMap<>();

  private ImageStore(Path folder, ImageInbox inbox) {
    this.folder = folder;
    this.inbox = inbox;
  }

  /// Creates an empty store in `folder`, deleting any previous content.
  ///
  /// @param inbox supplies images registered by other processes
  public static ImageStore in(Path folder, ImageInbox inbox) throws IOException {
    FolderRemoval.of(folder);
    Files.createDirectories(folder);
    RootSkeleton.populate(folder.resolve(BASE));
    return new ImageStore(folder, inbox);
  }

  /// The directory that holds the layers.
  public Path folder() {
    return folder;
  }

  /// Looks up `name:tag`, `name@sha256:…`, or `name`, which means `name:latest`.
  ///
  /// @throws IOException if the image is registered in the inbox but cannot be read
  public Optional<Image> find(String reference) throws IOException {
    Optional<Image> image = Optional.ofNullable(images.get(full(reference)));
    Optional<Path> offered = image.isPresent() ? Optional.empty() : inbox.find(reference);
    if (offered.isPresent()) {
      addPackage(reference, offered.get());
      return Optional.ofNullable(images.get(full(reference)));
    }
    return image;
  }

  /// Adds a package image, with `source` at `/skyhook-package` and the local `/usr` as its base.
  public void addPackage(String reference, Path source) throws IOException {
    Path layer = newLayer();
    FolderCopy.of(source, layer.resolve("skyhook-package"));
    put(reference, List.of(layer), Image.Ground.USR, Image.Config.empty());
  }

  /// Adds this build's agent, from this JVM's class path.
  ///
  /// @throws IllegalStateException if the agent is not on the class path
  public void addAgent(String reference) throws IOException {
    addAgent(reference, AgentProgram.currentBuild());
  }

  /// Adds the agent of another build, without a standard library.
  public void addAgent(String reference, List<Path> classPath) throws IOException {
    putAgent(reference, classPath, newLayer());
  }

  /// Adds the agent of another build, with that build's standard library.
  ///
  /// @param libraryClassPath the build's library module and its dependencies
  public void addAgent(String reference, List<Path> classPath, List<Path> libraryClassPath)
      throws IOException {
    Path layer = newLayer();
    AgentProgram.installLibrary(libraryClassPath, layer);
    putAgent(reference, classPath, layer);
  }

  private void putAgent(String reference, List<Path> classPath, Path layer) throws IOException {
    List<String> command = AgentProgram.install(classPath, layer, AGENT_CACHES);
    put(reference, List.of(layer), Image.Ground.USR_AND_JDK, Image.Config.running(command));
  }

  /// Adds a test image, with `source` as its root directory and the local `/usr` as its base.
  public void addFiles(String reference, Path source, List<String> entrypoint) throws IOException {
    Path layer = newLayer();
    FolderCopy.of(source, layer);
    put(reference, List.of(layer), Image.Ground.USR, Image.Config.running(entrypoint));
  }

  /// Adds a self-contained image with `source` as its root file system.
  public void addRoot(String reference, Path source, Image.Config config) throws IOException {
    Path layer = newLayer();
    FolderCopy.of(source, layer);
    put(reference, List.of(layer), Image.Ground.NOTHING, config);
  }

  /// Adds an image from an OCI layout, as written by `skopeo copy … oci:FOLDER`.
  ///
  /// @throws IOException if the layout is corrupt or has no image for this architecture
  /// @deprecated the sandbox no longer needs OCI layouts; use [#addFiles]
  @Deprecated
  public void addOciLayout(String reference, Path layout) throws IOException {
    Path root = newLayer();
    OciLayout.UnpackedImage unpacked = new OciLayout(layout).unpack(root);
    Image image = put(reference, List.of(root), Image.Ground.NOTHING, unpacked.config());
    images.put(nameOf(reference) + "@" + unpacked.digest(), image);
  }

  /// Removes an image. Running containers are not affected.
  public void remove(String reference) {
    images.remove(full(reference));
  }

  private Image put(String reference, List<Path> layers, Image.Ground ground, Image.Config config) {
    List<String> names = layers.stream().map(layer -> folder.relativize(layer).toString()).toList();
    List<String> all =
        ground == Image.Ground.NOTHING
            ? names
            : Stream.concat(names.stream(), Stream.of(BASE)).toList();
    Image image = new Image("sandbox://" + String.join("+", names), all, ground, config);
    images.put(full(reference), image);
    return image;
  }

  private Path newLayer() throws IOException {
    return Files.createDirectories(folder.resolve(UUID.randomUUID().toString()));
  }

  private static String full(String reference) {
    return nameOf(reference).equals(reference) ? reference + ":latest" : reference;
  }

  private static String nameOf(String reference) {
    int digest = reference.indexOf('@');
    if (digest >= 0) {
      return reference.substring(0, digest);
    }
    // A colon before the last slash belongs to a registry's port.
    int colon = reference.indexOf(':', reference.lastIndexOf('/') + 1);
    return colon < 0 ? reference : reference.substring(0, colon);
  }
}
