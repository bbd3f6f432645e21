package io.nodewright.images;

import io.nodewright.images.debian.DebianPackage;
import io.nodewright.images.process.Folders;
import io.nodewright.images.program.ImageContents;
import io.nodewright.images.program.ImageDefinition;
import io.nodewright.images.sbom.Sbom;
import io.nodewright.images.sbom.SbomComponent;
import io.nodewright.library.Catalog;
import io.nodewright.oci.image.ImageArchive;
import io.nodewright.oci.image.ImageConfig;
import io.nodewright.oci.image.ImageLayout;
import io.nodewright.oci.layer.FixedTime;
import io.nodewright.oci.layer.LayerPacker;
import io.nodewright.oci.layer.PackedLayer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Builds one image: assembles its root file system in a directory, then packs it into layers, with
/// those that change least often at the bottom.
record ImageBuild(ImageDefinition program, RuntimeSource runtimeSource, BuildSettings settings) {

  /// Builds the image, replacing any earlier output.
  BuiltImage run() throws IOException {
    Path work = Folders.empty(settings.output().resolve("work").resolve(program.name()));
    Path root = Files.createDirectories(work.resolve("root"));
    ImageContents files = new ImageContents(program, root);
    List<DebianPackage> packages = assemble(files);

    List<PackedLayer> layers = new ArrayList<>(plainLayers(root, work));
    String plain =
        image(work.resolve("plain"), layers, files.entrypoint(false)).manifest().digest();
    if (cached()) {
      layers.add(new AotCacheLayer(settings.cacheDirectory(), files, work).of(layers));
    }
    ImageFiles to = ImageFiles.of(settings.output(), runtimeSource.platform(), program.name());
    ImageLayout layout = image(Folders.empty(to.layout()), layers, files.entrypoint(cached()));
    ImageArchive.write(layout, to.archive());
    Files.writeString(to.sbom(), components(packages, root, target(), libraries()).text());
    Folders.remove(work);
    return new BuiltImage(layout, to.archive(), to.sbom(), layers, plain);
  }

  /// Writes only the root file system. Its entrypoint is the same with or without an AOT cache,
  /// because a Dockerfile cannot compute one.
  void unpacked() throws IOException {
    Path root = Folders.empty(settings.output().resolve(program.name()));
    ImageContents files = new ImageContents(program, root);
    assemble(files);
    if (cached()) {
      files.trainInPlace();
    }
  }

  private List<DebianPackage> assemble(ImageContents files) throws IOException {
    List<DebianPackage> packages = runtimeSource.install(files);
    PasswdFiles.write(files.root());
    files.copyJars(ownJar(target()), libraries());
    if (program.equals(ImageDefinition.AGENT)) {
      Catalog.install(files.root());
    }
    FixedTime.stamp(files.root());
    return packages;
  }

  private boolean cached() {
    return settings.aotCache() && runtimeSource instanceof RuntimeSource.Native;
  }

  private Path target() {
    return settings.project().resolve("apps").resolve(program.name()).resolve("target");
  }

  private Path libraries() {
    return target().resolve("image-lib");
  }

  private List<PackedLayer> plainLayers(Path root, Path work) throws IOException {
    List<String> above =
        Stream.of(
                ImageContents.JAVA,
                ImageContents.LIBRARIES,
                Catalog.DIRECTORY.substring(1),
                ImageContents.PROGRAM)
            .filter(folder -> Files.exists(root.resolve(folder)))
            .toList();
    List<PackedLayer> layers = new ArrayList<>();
    layers.add(
        LayerPacker.pack(
            "Debian packages",
            root,
            path -> above.stream().noneMatch(path::startsWith),
            work.resolve("base.tar.gz")));
    for (String folder : above) {
      Path name = Path.of(folder);
      layers.add(
          LayerPacker.pack(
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
        runtimeSource.platform().architecture(),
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

  private Sbom components(List<DebianPackage> packages, Path root, Path target, Path libraries)
      throws IOException {
    Map<String, String> system = KeyValueFile.read(root.resolve("usr/lib/os-release"));
    Map<String, String> java =
        KeyValueFile.read(root.resolve(ImageContents.JAVA).resolve("release"));
    String distribution =
        system.getOrDefault("ID", "linux") + "-" + system.getOrDefault("VERSION_ID", "0");
    List<SbomComponent> all = new ArrayList<>();
    for (DebianPackage one : packages) {
      all.add(SbomComponent.of(one, distribution));
    }
    all.add(
        SbomComponent.ofJava(
            java.getOrDefault("IMPLEMENTOR", "unknown"),
            java.getOrDefault("JAVA_RUNTIME_VERSION", java.getOrDefault("JAVA_VERSION", "0"))));
    for (Path jar : ImageContents.jars(libraries)) {
      all.add(SbomComponent.ofJar(libraries.relativize(jar), jar));
    }
    Path own =
        Path.of("io/nodewright", "nodewright-" + program.name(), settings.version(), "own.jar");
    all.add(SbomComponent.ofJar(own, ownJar(target)));
    return new Sbom(settings.imageName(program.name()), all);
  }
}
