package io.nodewright.images.debian;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A private apt configuration for Debian 13, the first release with Java 25, for any architecture.
/// It does not change this machine's apt or dpkg state.
///
/// @param architecture Debian's name for it
/// @param mirror a URL such as `http://mirror.example/debian`, with security updates at
///   `…/debian-security`; empty to use this machine's mirror, or else Debian's
/// @param folder holds the sources and package lists between builds
public record IsolatedApt(String architecture, String mirror, Path folder) {
  private static final String RELEASE = "trixie";
  private static final String UPDATES = "-updates";
  private static final String SECURITY = "-security";
  private static final String KEYS = "usr/share/keyrings/debian-archive-keyring.gpg";
  private static final String DEFAULT_MIRROR = "http://deb.debian.org/debian";

  /// Updates the package lists and returns an [Apt] that uses them.
  ///
  /// @throws IOException if the mirror cannot be reached or verified
  public Apt apt() throws IOException {
    Files.createDirectories(folder.resolve("lists/partial"));
    List<String> sources = mirror.isEmpty() ? sourcesFromHost() : sources(mirror);
    String signed = "deb [signed-by=%s] ".formatted(keyring());
    Files.write(folder.resolve("sources.list"), sources.stream().map(signed::concat).toList());
    Apt apt = new Apt(options());
    // Without --error-on=any, apt continues with missing or stale lists.
    apt.run(List.of("update", "--error-on=any"));
    return apt;
  }

  private static List<String> sources(String mirror) {
    String at = mirror.replaceFirst("/+$", "");
    return List.of(
        source(at, RELEASE),
        source(at, RELEASE + UPDATES),
        source(at + SECURITY, RELEASE + SECURITY));
  }

  /// This machine's Debian sources, rewritten for Debian 13.
  private List<String> sourcesFromHost() throws IOException {
    List<String> found = debianSources(Apt.SYSTEM);
    if (found.isEmpty()) { // apt only reports a source after it has downloaded its lists.
      found = debianSources(Apt.SYSTEM.updated(folder.resolve("host-lists")));
    }
    return found.isEmpty() ? sources(DEFAULT_MIRROR) : found;
  }

  /// Ubuntu has Debian's keys as a package, but does not install it.
  private Path keyring() throws IOException {
    if (Files.isRegularFile(Path.of("/", KEYS))) {
      return Path.of("/", KEYS);
    }
    Path root = folder.resolve("keyring");
    DebianRoot.unpack(
        new DebianPackages(folder.resolve("host-packages"))
            .fetch(List.of("debian-archive-keyring")),
        root);
    return root.resolve(KEYS);
  }

  private static List<String> debianSources(Apt apt) throws IOException {
    List<String> command =
        List.of(
            "indextargets",
            "--format",
            "$(ORIGIN) $(RELEASE) $(REPO_URI)",
            "Identifier: Packages",
            "Component: main");
    List<String> sources = new ArrayList<>();
    for (String line : apt.run(command).lines().distinct().toList()) {
      String[] words = line.split(" ", 3);
      if (words.length == 3 && words[0].equals("Debian") && !words[1].endsWith("-backports")) {
        sources.add(source(words[2], RELEASE + kind(words[1])));
      }
    }
    return sources.stream().distinct().toList();
  }

  private static String kind(String release) {
    return release.endsWith(SECURITY) ? SECURITY : release.endsWith(UPDATES) ? UPDATES : "";
  }

  private static String source(String uri, String release) {
    return "%s %s main".formatted(uri, release);
  }

  private List<String> options() {
    List<String> options = new ArrayList<>();
    for (String each :
        List.of(
            "APT::Architecture=" + architecture,
            "APT::Architectures=" + architecture,
            "APT::Sandbox::User=", // the _apt user may lack access
            "Acquire::Languages=none",
            "Dir::Etc::sourcelist=" + folder.resolve("sources.list"),
            "Dir::Etc::sourceparts=/dev/null",
            "Dir::Etc::preferences=/dev/null",
            "Dir::Etc::preferencesparts=/dev/null",
            "Dir::State::lists=" + folder.resolve("lists"),
            "Dir::Cache::pkgcache=",
            "Dir::Cache::srcpkgcache=")) {
      options.addAll(List.of("-o", each));
    }
    return options;
  }
}
