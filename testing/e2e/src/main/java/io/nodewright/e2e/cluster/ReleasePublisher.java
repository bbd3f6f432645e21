package io.nodewright.e2e.cluster;

import io.nodewright.images.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Publishes a release to the cluster's registry, and verifies it as a user would.
public final class ReleasePublisher {
  private static final String REGISTRY = ImageRegistry.ADDRESS + "/release";

  private final Path project;
  private final Path folder;
  private final String cosign;

  private ReleasePublisher(Path project, Path folder) throws IOException {
    this.project = project;
    this.folder = Files.createDirectories(folder);
    this.cosign =
        new ChildProcess(List.of(project.resolve("tools/conda-install").toString(), "cosign"))
                .run()
                .strip()
                .lines()
                .toList()
                .getLast()
            + "/bin/cosign";
  }

  /// Publishes and verifies the release, and returns it with the chart's registry address.
  public static Distribution publish(Path project, Path folder) throws IOException {
    return new ReleasePublisher(project, folder).publish();
  }

  private Distribution publish() throws IOException {
    run(cosign, "generate-key-pair");
    List<String> signed =
        release()
            .lines()
            .filter(line -> line.startsWith(REGISTRY) && line.contains("@sha256:"))
            .toList();
    if (signed.size() != 3) {
      throw new IOException("expected two images and a chart, but the release has " + signed);
    }
    for (String artifact : signed) {
      run(
          cosign,
          "verify",
          "--key=cosign.pub",
          "--insecure-ignore-tlog",
          "--allow-http-registry",
          artifact.replaceFirst("@.*", ""));
    }
    Path files = project.resolve("dist/release");
    run(
        cosign,
        "verify-blob",
        "--key=cosign.pub",
        "--insecure-ignore-tlog",
        "--bundle=" + files.resolve("checksums.txt.sigstore.json"),
        files.resolve("checksums.txt").toString());
    run("env", "--chdir=" + files, "sha256sum", "--check", "checksums.txt");
    requireImmutable();
    String version = signed.getLast().replaceFirst(".*:([^:]+)@.*", "$1");
    return new Distribution(
        List.of("oci://" + REGISTRY + "/charts/nodewright", "--version=" + version, "--plain-http"),
        Distribution.install(files, folder.resolve("plugin")).plugin());
  }

  private void requireImmutable() throws IOException {
    try {
      release();
    } catch (IOException e) {
      if (String.valueOf(e.getMessage()).contains("raise <revision>")) {
        return;
      }
      throw e;
    }
    throw new IOException("a published version was replaced");
  }

  private String release() throws IOException {
    return run(
        project.resolve("nodewright").toString(),
        "release",
        REGISTRY,
        "--url=https://downloads.invalid",
        "--key=" + folder.resolve("cosign.key"),
        "--no-transparency-log",
        "--plain-http",
        "--allow-dirty");
  }

  private String run(String... command) throws IOException {
    List<String> words = new ArrayList<>(List.of("env", "--chdir=" + folder, "COSIGN_PASSWORD="));
    words.addAll(List.of(command));
    return new ChildProcess(words).run();
  }
}
