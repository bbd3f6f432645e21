package io.nodewright.systemtest.compatibility;

import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.binaries.ProgramCache;
import io.nodewright.sandbox.process.Commands;
import io.nodewright.sandbox.process.FolderRemoval;
import io.nodewright.sandbox.process.SourceCheckout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// A release, built from git history into the user's cache.
///
/// @param root its source tree
record ReleaseBuild(Path root) {
  /// Builds the release, unless it is cached.
  static ReleaseBuild provide(Release release) throws IOException {
    Path cache =
        Files.createDirectories(
            ProgramCache.caches(System.getenv()).resolve("nodewright-releases"));
    Path root = cache.resolve(release.commit());
    if (!Files.exists(root)) {
      Path work = Files.createTempDirectory(cache, "build");
      try {
        export(release.commit(), work);
        build(work);
        Files.move(work, root);
      } finally {
        FolderRemoval.of(work);
      }
    }
    return new ReleaseBuild(root);
  }

  Path classes(String module) {
    return directory(module).resolve("target/classes");
  }

  /// The class path of the module's container image.
  List<Path> classPath(String module) throws IOException {
    try (Stream<Path> files = Files.walk(directory(module).resolve("target"))) {
      return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
    }
  }

  /// Adds the release's agent image. Its library is in the operator's jars, not in the agent's.
  void addAgent(Sandbox sandbox, String reference) throws IOException {
    if (Files.isDirectory(classes("library"))) {
      sandbox.images().addAgent(reference, classPath("agent"), classPath("operator"));
    } else {
      sandbox.images().addAgent(reference, classPath("agent"));
    }
  }

  /// The first two releases have their modules at the top level.
  private Path directory(String module) {
    return Stream.of("core", "apps", "testing")
        .map(group -> root.resolve(group).resolve(module))
        .filter(Files::isDirectory)
        .findFirst()
        .orElse(root.resolve(module));
  }

  private static void export(String commit, Path work) throws IOException {
    String archive = work.resolve("source.tar").toString();
    try {
      Commands.run(
          new ProcessBuilder("git", "archive", "-o", archive, commit)
              .directory(SourceCheckout.root().toFile()));
    } catch (IOException e) {
      throw new IOException(
          "cannot read commit " + commit + "; in a shallow clone, run git fetch --unshallow", e);
    }
    Commands.run(
        new ProcessBuilder("tar", "-xf", archive, "--exclude=*/src/test").directory(work.toFile()));
  }

  private static void build(Path work) throws IOException {
    // Disable Error Prone, which takes most of the build time and does not affect the classes.
    Path pom = work.resolve("pom.xml");
    Files.writeString(
        pom, Files.readString(pom).replaceAll("<arg>-Xplugin:ErrorProne.*</arg>", ""));
    String home = System.getProperty("maven.home");
    ProcessBuilder maven =
        new ProcessBuilder(
            home == null ? "mvn" : home + "/bin/mvn",
            "-B",
            "-q",
            "-DskipTests",
            "-Dspotless.skip",
            "-pl",
            ":nodewright-sandbox",
            "-am",
            "package");
    maven.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Commands.run(maven.directory(work.toFile()));
  }
}
