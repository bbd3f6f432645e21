package io.nodewright.images.program;

import io.nodewright.images.process.ChildProcess;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Assembles a program's Java runtime, jars and AOT cache in an image's root directory.
public record ImageContents(ImageDefinition program, Path root) {
  public static final String JAVA = "opt/java";

  /// The directory of third-party jars in the image.
  public static final String LIBRARIES = "opt/nodewright/lib";

  /// The directory of this project's jars and launcher files in the image.
  public static final String PROGRAM = "opt/nodewright/program";

  public static final String CACHE = "opt/nodewright/cache";

  /// Keeps machine code out of the AOT cache. JDK 25 loads such code without checking CPU features,
  /// and can crash on a CPU older than the build machine's.
  private static final List<String> PORTABLE_CACHE =
      List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching");

  private static final String OWN_GROUP = "io/nodewright/";

  /// Links a minimal Java runtime for this machine's architecture.
  ///
  /// @param jdk a JDK with `jlink`; it needs no `jmods` if it can link from its own runtime image
  public void linkJava(Path jdk) throws IOException {
    link(jdk, List.of());
  }

  /// Like [#linkJava(Path)], for any architecture.
  ///
  /// @param modules the `jmods` of a JDK for the target, of the same feature release as `jdk`
  public void linkJava(Path jdk, Path modules) throws IOException {
    link(jdk, List.of("--module-path", modules.toString()));
  }

  private void link(Path jdk, List<String> from) throws IOException {
    List<String> words = new ArrayList<>(List.of(jdk.resolve("bin/jlink").toString()));
    words.addAll(from);
    words.addAll(
        List.of(
            "--add-modules",
            String.join(",", program.javaModules()),
            // Not --strip-debug, which needs an objcopy for the target architecture.
            "--strip-java-debug-attributes",
            "--no-man-pages",
            "--no-header-files",
            "--output",
            root.resolve(JAVA).toString()));
    new ChildProcess(words).run();
  }

  /// Copies the jars and the launcher script, and writes the JVM's argument file.
  ///
  /// @param libraries the dependencies of `jar`, in Maven repository layout
  public void copyJars(Path jar, Path libraries) throws IOException {
    Files.createDirectories(root.resolve(LIBRARIES));
    Files.createDirectories(root.resolve(PROGRAM));
    for (Path library : jars(libraries)) {
      boolean own = libraries.relativize(library).toString().startsWith(OWN_GROUP);
      copy(library, root.resolve(own ? PROGRAM : LIBRARIES));
    }
    copy(jar, root.resolve(PROGRAM));
    Files.writeString(arguments(), argumentFile());
    try (FileSystem contents = FileSystems.newFileSystem(jar)) {
      Path script = contents.getPath(launcher().getFileName().toString());
      if (Files.exists(script)) {
        Files.copy(script, launcher());
        Files.setPosixFilePermissions(launcher(), PosixFilePermissions.fromString("rwxr-xr-x"));
      }
    }
  }

  /// All jars below `folder`, sorted.
  public static List<Path> jars(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
    }
  }

  /// The image's entrypoint.
  ///
  /// @param cached whether the image has an AOT cache
  public List<String> entrypoint(boolean cached) {
    List<String> words = new ArrayList<>(List.of("/" + JAVA + "/bin/java"));
    if (Files.exists(launcher())) {
      words.addFirst("/" + root.relativize(launcher()));
    }
    if (cached) {
      words.add(cacheFlag());
    }
    words.add("@/" + root.relativize(arguments()));
    return words;
  }

  /// The AOT cache file below the root directory.
  public Path cache() {
    return root.resolve(CACHE).resolve(cacheName());
  }

  /// Runs AOT training with the image's own runtime and jars, and writes the cache to `target`.
  ///
  /// @throws IOException if no cache was produced
  public void train(Path target) throws IOException {
    List<String> java = new ArrayList<>(List.of(root.resolve(JAVA + "/bin/java").toString()));
    java.add("-XX:AOTCacheOutput=" + target);
    java.addAll(program.flags());
    java.addAll(PORTABLE_CACHE);
    // A heap sized for a large build machine turns compressed pointers off, and a pod's JVM then
    // refuses the cache.
    java.add("-XX:MaxRAM=1g");
    java.addAll(List.of("-cp", classPath(root + "/"), program.mainClass()));
    program.training().run(java);
    if (!Files.isRegularFile(target)) {
      throw new IOException(
          program.name()
              + ": training produced no AOT cache; use --no-start-cache to build without one");
    }
  }

  /// Trains the AOT cache, and names it in the JVM's argument file.
  public void trainInPlace() throws IOException {
    Files.createDirectories(cache().getParent());
    train(cache());
    Files.setPosixFilePermissions(cache(), PosixFilePermissions.fromString("rw-r--r--"));
    Files.writeString(arguments(), cacheFlag() + "\n" + argumentFile());
  }

  private String cacheFlag() {
    return "-XX:AOTCache=/" + CACHE + "/" + cacheName();
  }

  private String argumentFile() throws IOException {
    List<String> lines = new ArrayList<>(program.flags());
    lines.addAll(PORTABLE_CACHE);
    lines.add("-cp");
    lines.add(classPath("/"));
    lines.add(program.mainClass());
    return String.join("\n", lines) + "\n";
  }

  private String classPath(String before) throws IOException {
    List<Path> jars = new ArrayList<>(jars(root.resolve(PROGRAM)));
    jars.addAll(jars(root.resolve(LIBRARIES)));
    return String.join(":", jars.stream().map(jar -> before + root.relativize(jar)).toList());
  }

  /// The script that prepares the JVM's environment, if the program's jar provides one.
  private Path launcher() {
    return root.resolve(PROGRAM).resolve(program.name() + "-launcher.sh");
  }

  private Path arguments() {
    return root.resolve(PROGRAM).resolve("java.arguments");
  }

  private String cacheName() {
    return program.name() + ".aot";
  }

  private static void copy(Path jar, Path folder) throws IOException {
    Path target = folder.resolve(jar.getFileName().toString());
    Files.copy(jar, target, StandardCopyOption.REPLACE_EXISTING);
    Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rw-r--r--"));
  }
}
