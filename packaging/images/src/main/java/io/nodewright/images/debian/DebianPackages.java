package io.nodewright.images.debian;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Downloads Debian packages with the dependencies that apt would install on an empty system. Does
/// not need root.
public record DebianPackages(Apt apt, Path cache) {
  /// Matches lines such as `Inst libc6 (2.36-9+deb12u14 Debian:12.13/oldstable [amd64])`.
  private static final Pattern CHOSEN =
      Pattern.compile("^Inst (\\S+) \\((\\S+) .*\\[(\\S+)\\]\\).*$");

  /// Uses this machine's apt sources.
  public DebianPackages(Path cache) {
    this(Apt.SYSTEM, cache);
  }

  /// Downloads the packages and their dependencies, without recommended packages.
  ///
  /// @return sorted by name
  /// @throws IOException if apt is missing or fails
  public List<DebianPackage> fetch(List<String> names) throws IOException {
    List<DebianPackage> chosen;
    try {
      chosen = download(names);
    } catch (IOException e) {
      // The package lists may be missing or stale, so update them and retry.
      chosen = new DebianPackages(apt.updated(cache.resolve("lists")), cache).download(names);
    }
    return chosen;
  }

  /// Downloads one package without its dependencies.
  ///
  /// @throws IOException if apt does not know the package or cannot download it
  public DebianPackage fetchAlone(String name) throws IOException {
    DebianPackage one =
        choose(List.of(name)).stream()
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow(() -> new IOException(name + ": apt reported no version"));
    if (!Files.isRegularFile(one.file())) {
      apt.runIn(cache, List.of("download", "-o", "APT::Sandbox::User=", name));
    }
    return present(one);
  }

  private List<DebianPackage> download(List<String> names) throws IOException {
    List<DebianPackage> chosen = choose(names);
    if (!chosen.stream().allMatch(one -> Files.isRegularFile(one.file()))) {
      install("--download-only", names);
    }
    for (DebianPackage one : chosen) {
      present(one);
    }
    return chosen;
  }

  private static DebianPackage present(DebianPackage one) throws IOException {
    if (!Files.isRegularFile(one.file())) {
      throw new IOException(one.file() + ": apt selected it but did not download it");
    }
    return one;
  }

  private List<DebianPackage> choose(List<String> names) throws IOException {
    Files.createDirectories(cache.resolve("partial"));
    Files.writeString(cache.resolve("status"), ""); // pretend that nothing is installed
    List<DebianPackage> chosen = new ArrayList<>();
    for (String line : install("--simulate", names).lines().toList()) {
      Matcher matcher = CHOSEN.matcher(line);
      if (matcher.matches()) {
        chosen.add(found(matcher.group(1), matcher.group(2), matcher.group(3)));
      }
    }
    chosen.sort(Comparator.comparing(DebianPackage::name));
    return chosen;
  }

  private DebianPackage found(String name, String version, String architecture) {
    Path file = cache.resolve(DebianPackage.fileName(name, version, architecture));
    return new DebianPackage(name, version, architecture, file);
  }

  private String install(String how, List<String> names) throws IOException {
    List<String> words =
        new ArrayList<>(
            List.of(
                "--assume-yes",
                how,
                "-o",
                "Dir::State::status=" + cache.resolve("status"),
                "-o",
                "Dir::Cache::archives=" + cache,
                "-o",
                "Debug::NoLocking=1",
                "-o",
                "APT::Install-Recommends=false",
                "-o",
                "APT::Sandbox::User=",
                "install"));
    words.addAll(names);
    return apt.run(words);
  }
}
