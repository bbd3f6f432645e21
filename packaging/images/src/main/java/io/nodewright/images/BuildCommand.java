package io.nodewright.images;

import io.nodewright.images.process.ChildProcess;
import io.nodewright.images.program.ImageDefinition;
import io.nodewright.oci.layer.PackedLayer;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.zone.ZoneRulesProvider;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The `nodewright images build` command.
@Command(
    name = "build",
    description = "Build the images (the default command).",
    mixinStandardHelpOptions = true)
final class BuildCommand implements Callable<Integer> {
  private static final double MEBIBYTE = 1 << 20;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "Output directory (default: target/images).")
  private String out = "";

  @Option(
      names = "--only",
      paramLabel = "NAME",
      description = "Build only the operator or the agent.")
  private List<String> only = List.of();

  @Option(
      names = "--platform",
      paramLabel = "PLATFORM",
      split = ",",
      description = {
        "Comma-separated platforms: linux/amd64, linux/arm64, or all",
        "(default: this machine's)."
      })
  private List<String> platforms = List.of();

  @Option(
      names = "--debian-mirror",
      paramLabel = "URL",
      description = {
        "Debian mirror for cross-builds, such as",
        "http://mirror.example/debian (default: from this machine's apt sources, or else deb.debian.org)."
      })
  private String mirror = "";

  @Option(
      names = "--prefix",
      paramLabel = "PATH",
      defaultValue = "nodewright",
      description = "Prefix of the image names (default: ${DEFAULT-VALUE}).")
  private String prefix = "nodewright";

  @Option(
      names = "--tag",
      paramLabel = "TAG",
      description = "Image tag (default: the project version).")
  private String tag = "";

  @Option(
      names = "--no-start-cache",
      description = "Omit the AOT cache. The image starts more slowly but is fully reproducible.")
  private boolean noStartCache;

  @Option(
      names = "--unpacked",
      description =
          "Write only each image's root file system, for one platform, as the Dockerfile does.")
  private boolean unpacked;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException {
    List<Platform> wanted = Platform.parse(platforms);
    BuildSettings settings = settings();
    List<ImageDefinition> programs =
        ImageDefinition.ALL.stream()
            .filter(program -> only.isEmpty() || only.contains(program.name()))
            .toList();
    if (programs.isEmpty()) {
      spec.commandLine().getErr().println("--only: expected operator or agent, got " + only);
      return 2;
    }
    if (unpacked && (wanted.size() > 1 || out.isEmpty())) {
      spec.commandLine().getErr().println("--unpacked needs --out, and takes only one platform");
      return 2;
    }
    if (wanted.stream().anyMatch(Platform::isCurrent)) {
      warnAboutOldJdk();
    }
    for (ImageDefinition program : programs) {
      // Remove old images of every platform, or a push could combine old and new ones.
      for (ImageFiles older : ImageFiles.in(settings.output(), program.name())) {
        older.remove();
      }
      for (Platform platform : wanted) {
        RuntimeSource foundation = foundation(platform, settings.cacheDirectory());
        ImageBuild build = new ImageBuild(program, foundation, settings);
        if (unpacked) {
          build.unpacked();
        } else {
          print(settings.imageName(program.name()), platform, build.run());
        }
      }
    }
    return 0;
  }

  private BuildSettings settings() throws IOException {
    Path project = ProjectFolder.path();
    String version = ProjectVersion.of(project);
    return new BuildSettings(
        project,
        out.isEmpty() ? ProjectFolder.images() : Path.of(out).toAbsolutePath(),
        CacheDirectory.folder().resolve("nodewright-images"),
        prefix,
        tag.isEmpty() ? version : tag,
        version,
        revision(project),
        !noStartCache);
  }

  private RuntimeSource foundation(Platform platform, Path keep) throws IOException {
    Path jdk = Path.of(System.getProperty("java.home"));
    RuntimeSource foundation = RuntimeSource.of(platform, mirror, keep, jdk);
    if (platform.isCurrent() && foundation instanceof RuntimeSource.Debian) {
      spec.commandLine()
          .getErr()
          .println(
              "Note: this JDK cannot link a runtime, so the image gets Debian's Java and no AOT"
                  + " cache. For faster starts, set JAVA_HOME to Temurin 25.");
    }
    return foundation;
  }

  /// Warns if this JDK has missed two quarterly updates, because the image inherits its
  /// vulnerabilities and time zone data.
  private void warnAboutOldJdk() {
    LocalDate released = LocalDate.parse(System.getProperty("java.version.date"));
    if (released.plusMonths(6).isBefore(LocalDate.now(ZoneOffset.UTC))) {
      spec.commandLine()
          .getErr()
          .printf(
              "Warning: JDK %s is from %s, with time zone data %s. An image with it lacks later security fixes, and maintenance windows may be wrong in zones whose rules have changed. Set JAVA_HOME to a current JDK 25.%n",
              Runtime.version(), released, ZoneRulesProvider.getVersions("UTC").lastKey());
    }
  }

  /// The git commit; empty if there are uncommitted changes or there is no repository.
  private static String revision(Path project) {
    String git = "-C";
    try {
      String changed =
          new ChildProcess(List.of("git", git, project.toString(), "status", "--porcelain")).run();
      return changed.isBlank()
          ? new ChildProcess(List.of("git", git, project.toString(), "rev-parse", "HEAD"))
              .run()
              .strip()
          : "";
    } catch (IOException e) {
      return ""; // for example, a source archive
    }
  }

  private void print(String name, Platform platform, BuiltImage image) throws IOException {
    PrintWriter to = spec.commandLine().getOut();
    to.printf("%s (%s)%n", name, platform);
    for (PackedLayer layer : image.layers()) {
      to.printf(
          "  %-16s %6.1f MiB, %6.1f packed  %s%n",
          layer.title(), layer.contentSize() / MEBIBYTE, layer.size() / MEBIBYTE, layer.digest());
    }
    if (!noStartCache && !platform.isCurrent()) {
      to.printf("  %-16s skipped: requires a %s build machine%n", "AOT cache", platform);
    }
    to.printf("  %-16s %s%n", "image", image.layout().manifest().digest());
    to.printf("  %-16s %s%n", "without cache", image.plainDigest());
    to.printf("  %-16s %s%n", "layout", image.layout().folder());
    to.printf("  %-16s %s%n", "archive", image.archive());
    to.printf("  %-16s %s%n", "components", image.sbom());
    to.flush();
  }
}
