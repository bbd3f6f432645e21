package io.nodewright.sandbox.compatibility;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.api.Keys;
import io.nodewright.engine.Engine;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.process.Checkout;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks with japicmp that programs written against the previous release still compile and link.
class JavaApiTest {
  private static final Path BASELINE = PreviousRelease.FIXTURES.resolve("api-signatures.jar");

  /// `api`, `engine` except `engine.internal`, the sandbox launcher, and the types that the
  /// launcher exposes.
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
  static void recordBaseline() throws IOException {
    if (PreviousRelease.RECORDING) {
      PreviousRelease release = PreviousRelease.provide();
      ApiSignatures.write(
          Stream.of("engine", "api", "sandbox").map(release::classes).toList(), BASELINE);
    }
  }

  @Test
  void isCompatibleWithThePreviousRelease(@TempDir Path folder) throws IOException {
    List<JApiClass> broken = incompatibilities(folder, Engine.class, Keys.class, Sandbox.class);

    Options report = Options.newDefault();
    report.setOutputOnlyModifications(true);
    assertTrue(
        broken.isEmpty(),
        () ->
            "Keep a deprecated alias for each member marked ! or *:\n"
                + new StdoutOutputGenerator(report, new ArrayList<>(broken)).generate());
  }

  @Test
  void reportsARemovedType(@TempDir Path folder) throws IOException {
    assertTrue(
        incompatibilities(folder, Engine.class, Keys.class).stream()
            .anyMatch(type -> type.getFullyQualifiedName().equals(Sandbox.class.getName())));
  }

  private static List<JApiClass> incompatibilities(Path folder, Class<?>... modules)
      throws IOException {
    Path current =
        ApiSignatures.write(
            Stream.of(modules).map(Checkout::locationOf).toList(), folder.resolve("current.jar"));
    JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
    options.setNoAnnotations(true);
    // Internal sandbox types may have been removed.
    options
        .getIgnoreMissingClasses()
        .setIgnoreMissingClassRegularExpression(
            List.of(Pattern.compile("io\\.nodewright\\.sandbox\\..*")));
    return new JarArchiveComparator(options)
            .compare(
                new JApiCmpArchive(BASELINE.toFile(), PreviousRelease.COMMIT),
                new JApiCmpArchive(current.toFile(), "current"))
            .stream()
            .filter(type -> type.getOldClass().isPresent())
            .filter(type -> PUBLIC_API.matcher(type.getFullyQualifiedName()).matches())
            .filter(type -> !type.isBinaryCompatible() || !type.isSourceCompatible())
            .toList();
  }
}
