package io.nodewright.images.debian;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Debian 13, the first that has a Java 25, for any kind of computers. Its sources and lists are in
/// a folder of their own: apt and dpkg of this computer stay as they are.
///
/// @param architecture as Debian names it
/// @param mirror where it is had from, as in `http://mirror.example/debian`, with security updates
///   beside it in `…/debian-security`; empty for where apt of this computer has its Debian from
/// @param folder for sources and lists, kept from one build to the next
public record OtherDebian(String architecture, String mirror, Path folder) {
  private static final String RELEASE = "trixie";
  private static final String UPDATES = "-updates";
  private static final String SECURITY = "-security";
  private static final String KEYS = "/usr/share/keyrings/debian-archive-keyring.gpg";

  /// apt that asks it, with lists of today.
  ///
  /// @throws IOException when this computer does not know where Debian is had from, has no keys of
  ///   it, or does not reach it; the text says what to do
  public Apt apt() throws IOException {
    if (!Files.isRegularFile(Path.of(KEYS))) {
      throw new IOException(KEYS + ": not found; install the package debian-archive-keyring");
    }
    Files.createDirectories(folder.resolve("lists/partial"));
    Files.write(folder.resolve("sources.list"), mirror.isEmpty() ? sourcesOfHere() : sources());
    Apt apt = new Apt(options());
    // Without that word apt goes on with no lists, or with old ones.
    apt.run(List.of("update", "--error-on=any"));
    return apt;
  }

  private List<String> sources() {
    String at = mirror.replaceFirst("/+$", "");
    return List.of(
        source(at, RELEASE),
        source(at, RELEASE + UPDATES),
        source(at + SECURITY, RELEASE + SECURITY));
  }

  /// Those of this computer, for the other release.
  private List<String> sourcesOfHere() throws IOException {
    List<String> found = knownHere(Apt.HERE);
    if (found.isEmpty()) { // apt tells of a source only when it has its lists
      found = knownHere(Apt.HERE.updated(folder.resolve("host-lists")));
    }
    if (found.isEmpty()) {
      throw new IOException(
          "cross-builds need Debian packages, but apt has no Debian source; pass"
              + " --debian-mirror URL");
    }
    return found;
  }

  private static List<String> knownHere(Apt apt) throws IOException {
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
    return "deb [signed-by=%s] %s %s main".formatted(KEYS, uri, release);
  }

  private List<String> options() {
    List<String> options = new ArrayList<>();
    for (String each :
        List.of(
            "APT::Architecture=" + architecture,
            "APT::Architectures=" + architecture,
            "APT::Sandbox::User=", // the folder may be closed to others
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
