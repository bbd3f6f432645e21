package io.nodewright.sandbox.binaries;

import io.nodewright.sandbox.process.HostPrograms;
import io.nodewright.sandbox.process.LogTail;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Builds programs from their Go modules.
///
/// Each is built in a wrapper module that requires only the program's module. Go ignores the
/// `replace` directives of dependencies, so [GoModule] generates equivalent ones.
final class GoBuild {
  /// Go flags that turn off optimization, to build faster. Not for programs in benchmarks.
  static final List<String> UNOPTIMIZED = List.of("-gcflags=all=-N -l -dwarf=false");

  private static final Logger LOG = LoggerFactory.getLogger(GoBuild.class);
  private static final Pattern GO_MOD = Pattern.compile("\"GoMod\":\\s*\"([^\"]+)\"");
  private static final int LOG_BYTES = 2000;

  private final String go;
  private final ProgramCache cache;

  private GoBuild(String go, ProgramCache cache) {
    this.go = go;
    this.cache = cache;
  }

  /// Uses the Go on the `PATH`, or else installs one from conda-forge.
  ///
  /// @throws IOException if neither is possible; the message says how to get `program`
  static GoBuild find(Map<String, String> environment, ProgramCache cache, KubeProgram program)
      throws IOException {
    for (String directory : environment.getOrDefault("PATH", "").split(":", -1)) {
      Path go = Path.of(directory, "go");
      if (go.isAbsolute() && Files.isRegularFile(go) && Files.isExecutable(go)) {
        return new GoBuild(go.toString(), cache);
      }
    }
    Optional<Path> bin = new CondaPackage("go", "").install(environment);
    if (bin.isEmpty()) {
      throw new IOException(
          ("cannot install %s: put Go 1.21 or later on the PATH, or on x86-64 Linux a conda client"
                  + " or Python 3.10 or later with pip")
              .formatted(program.name()));
    }
    return new GoBuild(bin.get().resolve("go").toString(), cache);
  }

  /// Builds `program` into the cache. Takes minutes.
  ///
  /// @throws IOException if the build fails; the message includes the end of Go's output
  void build(KubeProgram program, List<String> flags) throws IOException {
    LOG.info(
        "Building {} from {}; this takes a few minutes, once",
        program.name(),
        program.moduleAtVersion());
    Path work =
        cache.folder().resolve(".modules").resolve(program.moduleAtVersion().replace('/', '+'));
    Files.createDirectories(work);
    Path log = work.resolve(program.name() + ".log");
    Files.deleteIfExists(work.resolve("go.mod"));
    run(work, log, List.of(go, "mod", "download", "-json", program.moduleAtVersion()));
    Matcher found = GO_MOD.matcher(Files.readString(log));
    if (!found.find()) {
      throw new IOException(log + ": go reports no go.mod for " + program.moduleAtVersion());
    }
    Files.writeString(
        work.resolve("go.mod"),
        GoModule.requiring(program, Files.readString(Path.of(found.group(1)))));
    Path made = cache.folder().resolve("." + program.name() + ".new");
    List<String> build = new ArrayList<>(List.of(go, "build", "-ldflags", program.linkFlags()));
    build.addAll(flags);
    if (!program.tags().isEmpty()) {
      build.addAll(List.of("-tags", program.tags()));
    }
    build.addAll(List.of("-o", made.toString(), program.mainPackage()));
    run(work, log, build);
    cache.accept(program, made);
  }

  private static void run(Path folder, Path log, List<String> command) throws IOException {
    // Lower the priority, because tests with timeouts may be running during the build.
    ProcessBuilder builder =
        new ProcessBuilder(HostPrograms.path("nice")).directory(folder.toFile());
    builder.command().addAll(command);
    builder
        .environment()
        .putAll(Map.of("CGO_ENABLED", "0", "GOFLAGS", "-mod=mod -buildvcs=false", "GOWORK", "off"));
    // Run Go's GC only near 1 GiB of memory. By default it takes a quarter of the compiler's time.
    builder.environment().putAll(Map.of("GOGC", "off", "GOMEMLIMIT", "1GiB"));
    builder.redirectErrorStream(true).redirectOutput(log.toFile());
    try {
      int status = builder.start().waitFor();
      if (status != 0) {
        throw new IOException(
            "%s: exited with code %d; last lines of %s:%n%s"
                .formatted(
                    String.join(" ", command.subList(0, 2)),
                    status,
                    log,
                    LogTail.of(log, LOG_BYTES)));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while building", e);
    }
  }
}
