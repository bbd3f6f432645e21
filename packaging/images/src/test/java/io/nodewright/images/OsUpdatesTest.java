package io.nodewright.images;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.nodewright.images.debian.DebianPackages;
import io.nodewright.images.debian.DebianRoot;
import io.nodewright.images.process.ChildProcess;
import io.nodewright.library.Catalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs the `os-updates` package with real apt and dnf against local repositories. The tests are
/// the `test_` functions in `src/test/os-updates`, and each gets a host of its own.
@Tag("host")
class OsUpdatesTest {
  private static final Path SCRIPTS = Path.of("src/test/os-updates").toAbsolutePath();
  private static final Pattern TEST = Pattern.compile("(?m)^test_\\w+");
  private static final String APT = "apt-utils dpkg";
  private static final String DNF = "dnf dnf-plugins-core createrepo-c rpm";
  private static final String BASE =
      "base-files base-passwd bash coreutils dash diffutils findutils grep libc-bin mawk mount sed util-linux ";

  @TestFactory
  List<DynamicTest> apt(@TempDir Path folder) throws IOException {
    unpack(folder, "apt", APT);
    return tests(folder, "apt", "basic", "update", "apt", "reboot");
  }

  @TestFactory
  @Tag("slow")
  List<DynamicTest> dnf(@TempDir Path folder) throws IOException {
    unpack(folder, "dnf", DNF);
    return tests(folder, "dnf", "basic");
  }

  @Tag("slow")
  @TestFactory
  List<DynamicTest> dnfEdgeCases(@TempDir Path folder) throws IOException {
    unpack(folder, "dnf", DNF);
    return tests(folder, "dnf", "update", "dnf");
  }

  @Tag("slow")
  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void aTransactionOutlivesItsPodUnderSystemd(@TempDir Path folder) throws IOException {
    SystemdMachine machine = new SystemdMachine(folder);
    machine.installDebian(List.of());
    unpack(folder, "apt", APT);
    Path root = machine.root();
    Files.move(folder.resolve("package"), root.resolve("package"));
    new ChildProcess(List.of("cp", "-r", SCRIPTS.toString(), root + "/tests")).run();
    Path dropIns = Files.createDirectories(root.resolve("etc/systemd/system/scenario.service.d"));
    Files.copy(SCRIPTS.resolve("scenario.conf"), dropIns.resolve("scenario.conf"));

    String output = machine.run("systemd");

    assertTrue(output.lines().anyMatch("PASSED"::equals), output);
  }

  private static void unpack(Path folder, String manager, String packages) throws IOException {
    AptAssumptions.assumeApt();
    DebianPackages debian =
        new DebianPackages(
            CacheDirectory.folder().resolve("nodewright-images/os-updates-" + manager));
    DebianRoot.unpack(
        debian.fetch(List.of((BASE + packages).split(" ", -1))), folder.resolve("root"));
    Catalog.find("os-updates", "1.0.0").orElseThrow().writeTo(folder.resolve("package"));
  }

  private static List<DynamicTest> tests(Path folder, String manager, String... topics)
      throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    for (String topic : topics) {
      String file = topic + "-tests.sh";
      List<String> names =
          TEST.matcher(Files.readString(SCRIPTS.resolve(file)))
              .results()
              .map(each -> each.group())
              .toList();
      assertFalse(names.isEmpty(), file + " has no tests");
      for (String name : names) {
        ChildProcess test =
            new ChildProcess(
                List.of(
                    SCRIPTS.resolve("run.sh").toString(), folder.toString(), manager, file, name));
        tests.add(dynamicTest(name, test::run));
      }
    }
    return tests;
  }
}
