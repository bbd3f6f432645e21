package io.nodewright.bench.rollout;

import io.nodewright.sandbox.binaries.ProgramCache;
import io.nodewright.sandbox.process.Commands;
import io.nodewright.sandbox.process.SourceCheckout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A checkout of this project and the operator image built from it.
record OperatorBuild(String name, Path root) {

  private static final String IMAGES = "target/bench-images";
  private static final JsonMapper JSON = new JsonMapper();

  static OperatorBuild ofCheckout() throws IOException {
    return new OperatorBuild("checkout", SourceCheckout.root()).buildImage();
  }

  /// Builds the operator image of `commit` in the user's cache directory, unless it is cached.
  static OperatorBuild of(String commit) throws IOException {
    String id;
    try {
      id =
          run(
                  SourceCheckout.root(),
                  "git",
                  "rev-parse",
                  "--short",
                  "--verify",
                  commit + "^{commit}")
              .strip();
    } catch (IOException e) {
      throw new IOException(
          "commit " + commit + " not found; in a shallow clone, run git fetch --unshallow", e);
    }
    Path root = ProgramCache.caches(System.getenv()).resolve("nodewright-bench").resolve(id);
    OperatorBuild build = new OperatorBuild(id, root);
    if (Files.exists(build.layout().resolve("index.json"))) {
      return build;
    }
    Path archive = Files.createDirectories(root).resolve("source.tar");
    run(SourceCheckout.root(), "git", "archive", "-o", archive.toString(), id);
    run(root, "tar", "-xf", archive.toString(), "--exclude=*/src/test");
    // Older commits always run Error Prone. Remove it: it is slow and does not affect the classes.
    Path pom = root.resolve("pom.xml");
    Files.writeString(
        pom, Files.readString(pom).replaceAll("<arg>-Xplugin:ErrorProne.*</arg>", ""));
    return build.buildImage();
  }

  /// This checkout's example, with the latest `host` that the build has.
  String readmeExample(String nodeWright) throws IOException {
    String host =
        Files.readAllLines(root.resolve("library/catalog")).stream()
            .filter(line -> line.startsWith("host "))
            .toList()
            .getLast();
    return Files.readString(SourceCheckout.root().resolve("samples/resources/kernel-tune.yaml"))
        .replaceFirst(" name: .*", " name: " + nodeWright)
        .replaceFirst(" version: .*", " version: " + host.split(" +", -1)[1]);
  }

  Path chart() {
    return root.resolve("chart");
  }

  /// Unpacks the image into `directory` and returns its entrypoint, with the paths adjusted.
  ///
  /// @param jvmOptions take precedence over the image's
  List<String> unpack(Path directory, List<String> jvmOptions) throws IOException {
    Files.createDirectories(directory);
    JsonNode index = JSON.readTree(layout().resolve("index.json"));
    JsonNode manifest = JSON.readTree(blob(index.path("manifests").path(0)));
    for (JsonNode layer : manifest.path("layers")) {
      run(
          directory,
          "tar",
          "-xf",
          blob(layer).toString()); // tar keeps the mtimes that the AOT cache checks
    }
    List<String> command = new ArrayList<>();
    for (JsonNode entry : JSON.readTree(blob(manifest.path("config"))).at("/config/Entrypoint")) {
      String word = entry.asString();
      command.addAll(
          word.startsWith("@/")
              ? Files.readAllLines(directory.resolve(word.substring(2)))
              : List.of(word));
    }
    command.replaceAll(word -> word.replace("/opt/", directory + "/opt/"));
    command.addAll(command.size() - 1, jvmOptions);
    return command;
  }

  private OperatorBuild buildImage() throws IOException {
    System.err.println(name + ": building the operator image");
    run(
        root,
        root.resolve("nodewright").toString(),
        "images",
        "--only=operator",
        "--out=" + IMAGES);
    return this;
  }

  private Path layout() {
    return root.resolve(IMAGES).resolve("operator");
  }

  private Path blob(JsonNode descriptor) {
    return layout()
        .resolve("blobs")
        .resolve(descriptor.path("digest").asString().replace(':', '/'));
  }

  private static String run(Path directory, String... command) throws IOException {
    return Commands.run(new ProcessBuilder(command).directory(directory.toFile()));
  }
}
