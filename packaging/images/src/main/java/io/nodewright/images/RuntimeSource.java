package io.nodewright.images;

import io.nodewright.images.debian.Apt;
import io.nodewright.images.debian.DebianPackage;
import io.nodewright.images.debian.DebianPackages;
import io.nodewright.images.debian.DebianRoot;
import io.nodewright.images.debian.IsolatedApt;
import io.nodewright.images.process.ChildProcess;
import io.nodewright.images.process.Folders;
import io.nodewright.images.program.ImageContents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The source of an image's base layers for one platform: its Debian packages and its Java runtime.
sealed interface RuntimeSource {
  /// Takes the Java runtime from `jdk` if `platform` is this machine's and `jdk` can link a runtime
  /// (conda-forge's JDK cannot). Otherwise takes it from Debian.
  static RuntimeSource of(Platform platform, String mirror, Path keep, Path jdk)
      throws IOException {
    return platform.isCurrent() && canLink(jdk)
        ? new Native(keep, jdk)
        : new Debian(platform, mirror, keep, jdk);
  }

  private static boolean canLink(Path jdk) throws IOException {
    return Files.isDirectory(jdk.resolve("jmods"))
        || new ChildProcess(List.of(jdk.resolve("bin/jlink").toString(), "--help"))
            .run()
            .contains("Linking from run-time image enabled");
  }

  Platform platform();

  /// Installs the Debian packages and the Java runtime into the image's root directory.
  ///
  /// @return the installed packages
  List<DebianPackage> install(ImageContents files) throws IOException;

  /// For this machine's architecture: packages from its own apt sources, and the JDK that runs the
  /// build.
  ///
  /// @param keep the download cache directory
  record Native(Path keep, Path jdk) implements RuntimeSource {
    @Override
    public Platform platform() {
      return Platform.current();
    }

    @Override
    public List<DebianPackage> install(ImageContents files) throws IOException {
      Path cache = keep.resolve("debian-" + files.program().name());
      List<String> names = new ArrayList<>(files.program().debianPackages());
      String linked =
          new ChildProcess(List.of("ldd", jdk + "/lib/server/libjvm.so", jdk + "/lib/libjli.so"))
              .run();
      if (linked.contains("libstdc++") || linked.contains("libz.so")) {
        names.addAll(Debian.JAVA_DEPENDENCIES);
      }
      List<DebianPackage> packages = new DebianPackages(cache).fetch(names);
      DebianRoot.unpack(packages, files.root());
      DebianRoot.trim(packages, files.root());
      files.linkJava(jdk);
      return packages;
    }
  }

  /// Takes everything from Debian, including the Java runtime. Works for any architecture.
  ///
  /// @param mirror see [IsolatedApt]
  /// @param keep the download cache directory
  /// @param jdk the JDK whose `jlink` links the runtime
  record Debian(Platform platform, String mirror, Path keep, Path jdk) implements RuntimeSource {
    /// Debian's OpenJDK links these libraries dynamically; other builds bundle them.
    private static final List<String> JAVA_DEPENDENCIES = List.of("libstdc++6", "zlib1g");

    /// `jlink` only accepts modules of its own feature release.
    private static final int RELEASE = Runtime.version().feature();

    @Override
    public List<DebianPackage> install(ImageContents files) throws IOException {
      Path own = keep.resolve("debian-" + platform.architecture());
      Apt apt = new IsolatedApt(platform.architecture(), mirror, own).apt();
      DebianPackages source = new DebianPackages(apt, own.resolve("packages"));
      List<String> names = new ArrayList<>(files.program().debianPackages());
      names.addAll(JAVA_DEPENDENCIES);
      List<DebianPackage> packages = new ArrayList<>(source.fetch(names));
      DebianRoot.unpack(packages, files.root());
      DebianPackage java = source.fetchAlone("openjdk-%d-jdk-headless".formatted(RELEASE));
      Path unpacked = Folders.empty(files.root().resolveSibling("java"));
      DebianRoot.unpack(List.of(java), unpacked);
      files.linkJava(
          jdk,
          unpacked.resolve(
              "usr/lib/jvm/java-%d-openjdk-%s/jmods".formatted(RELEASE, platform.architecture())));
      packages.add(java);
      DebianRoot.trim(packages, files.root());
      return packages;
    }
  }
}
