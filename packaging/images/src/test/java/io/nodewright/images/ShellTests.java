package io.nodewright.images;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.nodewright.images.debian.DebianPackages;
import io.nodewright.images.debian.DebianRoot;
import io.nodewright.images.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DynamicTest;

/// The `test_` functions in a directory of `src/test`. Each gets a throwaway host of its own.
///
/// @param folder has the host's `root` and the `package`
record ShellTests(Path scripts, Path folder) {
  private static final Pattern TEST = Pattern.compile("(?m)^test_\\w+");
  private static final String BASE =
      "base-files base-passwd bash coreutils dash diffutils findutils grep libc-bin mawk mount sed util-linux ";

  /// Unpacks the host's root, with further Debian packages.
  void unpack(String cacheName, String packages) throws IOException {
    AptAssumptions.assumeApt();
    DebianPackages debian =
        new DebianPackages(CacheDirectory.folder().resolve("nodewright-images/" + cacheName));
    DebianRoot.unpack(
        debian.fetch(List.of((BASE + packages).split(" ", -1))), folder.resolve("root"));
  }

  /// Like [#unpack], from Debian's unstable suite.
  void unpackUnstable(String cacheName, String packages) throws IOException {
    AptAssumptions.assumeApt();
    List<String> command = new ArrayList<>();
    command.add(scripts.resolveSibling("sid-packages.sh").toString());
    command.add(CacheDirectory.folder().resolve("nodewright-images/" + cacheName).toString());
    command.add(folder.resolve("root").toString());
    command.addAll(List.of((BASE + packages).split(" ", -1)));
    new ChildProcess(command).run();
  }

  /// @param variant the first argument of the directory's `host.sh`
  List<DynamicTest> of(String variant, String... topics) throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    for (String topic : topics) {
      String file = topic + "-tests.sh";
      List<String> names =
          TEST.matcher(Files.readString(scripts.resolve(file)))
              .results()
              .map(MatchResult::group)
              .toList();
      assertFalse(names.isEmpty(), file + " has no tests");
      for (String name : names) {
        ChildProcess test =
            new ChildProcess(
                List.of(
                    scripts.resolveSibling("throwaway-host.sh").toString(),
                    folder.toString(),
                    scripts.toString(),
                    variant,
                    file,
                    name));
        tests.add(dynamicTest(name, test::run));
      }
    }
    return tests;
  }
}
