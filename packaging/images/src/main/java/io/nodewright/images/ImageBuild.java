package io.nodewright.images;

import io.nodewright.images.debian.DebianPackage;
import io.nodewright.images.process.Folders;
import io.nodewright.images.program.Program;
import io.nodewright.images.program.ProgramFiles;
import io.nodewright.images.sbom.Component;
import io.nodewright.images.sbom.ComponentList;
import io.nodewright.oci.image.ImageArchive;
import io.nodewright.oci.image.ImageConfig;
import io.nodewright.oci.image.ImageLayout;
import io.nodewright.oci.layer.FixedTime;
import io.nodewright.oci.layer.PackedLayer;
import io.nodewright.oci.layer.Packing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Builds one image: assembles its root file system in a directory, then packs it into layers, with
/// those that change least often at the bottom.
record ImageBuild(Program program, Foundation foundation, BuildSettings settings) {

  /// Builds the image, replacing any earlier output.
  BuiltImage run() throws IOException {
    Path work = Folders.empty(settings.output().resolve("work").resolve(program.name()));
    Path root = Files.createDirectories(work.resolve("root"));
    ProgramFiles files = new ProgramFiles(program, root);
    List<DebianPackage> packages = foundation.lay(files);
    Users.write(root);
    Path target = settings.project().resolve("apps").resolve(program.name()).resolve("target");
    Path libraries = target.resolve("image-lib");
    files.copyJars(ownJar(target), libraries);
    FixedTime.stamp(root);
    List<PackedLayer> layers = new ArrayList<>(plainLayers(root, work));
    String plain =
        image(work.resolve("plain"), layers, files.entrypoint(false)).manifest().digest();
    boolean cached = settings.startCache() && foundation instanceof Foundation.OfThisComputer;
    if (cached) {
      layers.add(new StartCacheLayer(settings.keep(), files, work).of(layers));
    }
    ImageFiles to = ImageFiles.of(settings.output(), foundation.platform(), program.name());
    ImageLayout layout = image(Folders.empty(to.layout()), layers, files.entrypoint(cached));
    ImageArchive.write(layout, to.archive());
    Files.writeString(to.components(), components(packages, root, target, libraries).text());
    Folders.remove(work);
    return new BuiltImage(layout, to.archive(), to.components(), layers, plain);
  }

  private List<PackedLayer> plainLayers(Path root, Path work) throws IOException {
    List<String> above = List.of(ProgramFiles.JAVA, ProgramFiles.LIBRARIES, ProgramFiles.PROGRAM);
    List<PackedLayer> layers = new ArrayList<>();
    layers.add(
        Packing.pack(
            "Debian packages",
            root,
            path -> above.stream().noneMatch(path::startsWith),
            work.resolve("base.tar.gz")));
    for (String folder : above) {
      Path name = Path.of(folder);
      layers.add(
          Packing.pack(
              name.getFileName() + " files",
              root,
              path -> path.startsWith(name),
              work.resolve(name.getFileName() + ".tar.gz")));
    }
    return layers;
  }

  private ImageLayout image(Path folder, List<PackedLayer> layers, List<String> entrypoint)
      throws IOException {
    return ImageLayout.write(
        folder,
        settings.imageName(program.name()),
        foundation.platform().architecture(),
        new ImageConfig(entrypoint, program.user(), labels()),
        layers);
  }

  private Map<String, String> labels() {
    Map<String, String> labels = new TreeMap<>();
    String key = "org.opencontainers.image.";
    labels.put(key + "title", program.title());
    labels.put(key + "description", program.description());
    labels.put(key + "version", settings.version());
    labels.put(key + "licenses", "Apache-2.0");
    labels.put(key + "created", FixedTime.AT.toString());
    if (!settings.revision().isEmpty()) {
      labels.put(key + "revision", settings.revision());
    }
    return labels;
  }

  private Path ownJar(Path target) throws IOException {
    Path jar = target.resolve("nodewright-%s-%s.jar".formatted(program.name(), settings.version()));
    if (!Files.isRegularFile(jar)) {
      throw new IOException(jar + ": not found; build it first, with ./nodewright build");
    }
    return jar;
  }

  private ComponentList components(
      List<DebianPackage> packages, Path root, Path target, Path libraries) throws IOException {
    Map<String, String> system = Properties.read(root.resolve("usr/lib/os-release"));
    Map<String, String> java = Properties.read(root.resolve(ProgramFiles.JAVA).resolve("release"));
    String distribution =
        system.getOrDefault("ID", "linux") + "-" + system.getOrDefault("VERSION_ID", "0");
    List<Component> all = new ArrayList<>();
    for (DebianPackage one : packages) {
      all.add(Component.of(one, distribution));
    }
    all.add(
        Component.ofJava(
            java.getOrDefault("IMPLEMENTOR", "unknown"),
            java.getOrDefault("JAVA_RUNTIME_VERSION", java.getOrDefault("JAVA_VERSION", "0"))));
    for (Path jar : ProgramFiles.jars(libraries)) {
      all.add(Component.ofJar(libraries.relativize(jar), jar));
    }
    Path own =
        Path.of("io/nodewright", "nodewright-" + program.name(), settings.version(), "own.jar");
    all.add(Component.ofJar(own, ownJar(target)));
    return new ComponentList(settings.imageName(program.name()), all);
  }
}
