package io.nodewright.systemtest.compatibility;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.Keys;
import io.nodewright.engine.Engine;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.process.SourceCheckout;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.JApiClass;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks with japicmp that programs written against an earlier release still compile and link.
@Tag("extended")
class JavaApiTest {
  /// Matches the public API: `api` and `engine` except their `internal` packages, the sandbox
  /// launcher, and the types that the launcher exposes.
  private static final Pattern PUBLIC_API =
      Pattern.compile(
          """
          io\\.nodewright\\.(
            (api|engine)\\.(?!internal\\.).*
            | sandbox\\.[^.]+
            | sandbox\\.\\w+\\.(BackOff|ControlPlane|DemoMain|HollowStep|Image|ImageStore
                |KubeletFaults|WorkloadEnd|WorkloadLog|ContainerRuntime\\$Reporting)(\\$.*)?)
          """,
          Pattern.COMMENTS);

  @BeforeAll
  static void recordBaselines() throws IOException {
    for (Release release : Release.values()) {
      if (release.recording()) {
        ReleaseBuild build = ReleaseBuild.provide(release);
        ApiSignatures.write(
            Stream.of("engine", "api", "sandbox").map(build::classes).toList(), baseline(release));
      }
    }
  }

  @ParameterizedTest(name = "is compatible with {0}")
  @EnumSource
  void isCompatible(Release release, @TempDir Path folder) throws IOException {
    List<JApiClass> broken =
        incompatibilities(release, folder, Engine.class, Keys.class, Sandbox.class);

    Options report = Options.newDefault();
    report.setOutputOnlyModifications(true);
    assertTrue(
        broken.isEmpty(),
        () ->
            "Keep a deprecated alias for each member marked ! or *:\n"
                + new StdoutOutputGenerator(report, new ArrayList<>(broken)).generate());
  }

  @ParameterizedTest(name = "reports a type removed since {0}")
  @EnumSource
  void reportsARemovedType(Release release, @TempDir Path folder) throws IOException {
    assertTrue(
        incompatibilities(release, folder, Engine.class, Keys.class).stream()
            .anyMatch(type -> type.getFullyQualifiedName().equals(Sandbox.class.getName())));
  }

  private static Path baseline(Release release) {
    return release.fixtures().resolve("api-signatures.jar");
  }

  private static List<JApiClass> incompatibilities(
      Release release, Path folder, Class<?>... modules) throws IOException {
    Path current =
        ApiSignatures.write(
            Stream.of(modules).map(SourceCheckout::locationOf).toList(),
            folder.resolve("current.jar"));
    JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
    options.setNoAnnotations(true);
    // Ignore missing sandbox classes, since internal ones may have been removed.
    options
        .getIgnoreMissingClasses()
        .setIgnoreMissingClassRegularExpression(
            List.of(Pattern.compile("io\\.nodewright\\.sandbox\\..*")));
    return new JarArchiveComparator(options)
            .compare(
                new JApiCmpArchive(baseline(release).toFile(), release.commit()),
                new JApiCmpArchive(current.toFile(), "current"))
            .stream()
            .filter(type -> type.getOldClass().isPresent())
            .filter(type -> PUBLIC_API.matcher(type.getFullyQualifiedName()).matches())
            .filter(type -> !type.isBinaryCompatible() || !type.isSourceCompatible())
            .toList();
  }
}
