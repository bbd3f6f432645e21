package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.cli.authoring.AuthoringContext;
import io.nodewright.cli.authoring.InitCommand;
import io.nodewright.cli.console.Console;
import io.nodewright.cli.console.OutputFormat;
import io.nodewright.oci.image.Architecture;
import io.nodewright.oci.image.ImageConfig;
import io.nodewright.oci.image.ImageLayout;
import io.nodewright.oci.image.MediaTypes;
import io.nodewright.oci.layer.LayerPacker;
import io.nodewright.sandbox.LocalRegistry;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// The package authoring commands, none of which needs a cluster.
@Tag("extended")
class AuthoringTest {

  @TempDir Path folder;

  private CommandResult run(String... words) {
    return CommandResult.of(Map.of("HOME", folder.toString()), words);
  }

  private Path initDemo() {
    Path demo = folder.resolve("demo");
    CommandResult begun = run("package", "init", "demo", "--directory", demo.toString());
    assertEquals(0, begun.code(), begun::err);
    return demo;
  }

  @Test
  @DisplayName("init uses the defaults without a terminal, and the result is valid")
  void initAndValidate() {
    Path demo = initDemo();
    assertTrue(Files.isExecutable(demo.resolve("skyhook_dir/apply.sh")));
    assertEquals(
        new CommandResult(0, demo + ": good\n", ""), run("package", "validate", demo.toString()));
  }

  @Test
  @DisplayName("init --dry-run lists the files without writing them")
  void initDryRun() {
    Path demo = folder.resolve("demo");
    CommandResult result =
        run("package", "init", "demo", "--directory", demo.toString(), "--dry-run");
    assertEquals(0, result.code());
    assertTrue(result.out().contains(demo + "/config.json\n"), result::out);
    assertTrue(Files.notExists(demo));
  }

  @Test
  @DisplayName("init rejects an invalid name, stage or interrupt, and an existing directory")
  void initRejectsInvalidInput() {
    assertEquals(
        "Error: invalid stage \"aply\": expected one of apply, config, upgrade, post-interrupt,"
            + " uninstall\n",
        run("package", "init", "demo", "--stages", "aply").err());
    assertTrue(run("package", "init", "De_mo").err().startsWith("Error: invalid package name"));
    assertTrue(
        run("package", "init", "demo", "--interrupt", "restart")
            .err()
            .startsWith("Error: invalid interrupt \"restart\": expected none, reboot,"));
    Path demo = initDemo();
    CommandResult again = run("package", "init", "demo", "--directory", demo.toString());
    assertEquals(1, again.code());
    assertEquals(
        "Error: " + demo + ": already exists; choose another path with --directory\n", again.err());
  }

  @Test
  @DisplayName("validate exits 1 on errors, and on warnings only with --strict")
  void validateExitCodes() throws IOException {
    Path demo = initDemo();
    Files.writeString(demo.resolve("skyhook_dir/left.sh"), "#!/bin/sh\ntrue\n");
    CommandResult warned = run("package", "validate", demo.toString());
    assertEquals(
        new CommandResult(
            0,
            """
            WARN skyhook_dir/left.sh: no step uses this file
                  fix: remove it, or reference it from config.json or a script
            %s: 0 errors, 1 warning
            """
                .formatted(demo),
            ""),
        warned);
    assertEquals(1, run("package", "validate", demo.toString(), "--strict").code());
    Files.writeString(demo.resolve("skyhook_dir/left.sh"), "#!/bin/sh\nif\n");
    CommandResult refused = run("package", "validate", demo.toString(), "-o", "json");
    assertEquals(1, refused.code());
    assertTrue(
        refused.out().contains("\"file\": \"skyhook_dir/left.sh\",\n    \"place\": \"3\""),
        refused::out);
  }

  @Test
  @DisplayName(
      "build reports an unreachable registry, warns about a wrong tag and rejects an invalid package")
  void buildReportsErrors() throws IOException {
    Path demo = initDemo();
    String at = ClosedPort.ADDRESS;
    assertEquals(
        "Error: cannot reach " + at + ": connection refused\n",
        built(demo, "--base", at + "/busybox:1").err());
    assertEquals(
        "Error: cannot reach nowhere.invalid: no such host\n",
        built(demo, "--base", "nowhere.invalid/busybox:1").err());
    CommandResult tagged =
        built(demo, "--base", "this-computer", "--tag", "demo:2.0.0", "--dry-run");
    assertEquals(
        "Warning: the tag is 2.0.0, but the operator pulls tag 1.0.0 for version 1.0.0\n",
        tagged.err());
    Files.writeString(demo.resolve("skyhook_dir/apply.sh"), "#!/bin/sh\nif\n");
    CommandResult broken = built(demo, "--base", "this-computer");
    assertEquals(1, broken.code());
    assertTrue(
        broken.err().startsWith("Error: " + demo + ": ERROR skyhook_dir/apply.sh:3: "),
        broken::err);
  }

  private CommandResult built(Path source, String... more) {
    List<String> words = new ArrayList<>(List.of("package", "build", source.toString()));
    words.addAll(List.of("--layout", folder.resolve("image").toString()));
    words.addAll(List.of(more));
    return run(words.toArray(String[]::new));
  }

  @Test
  @DisplayName("run rejects --change for an unknown key, and an upgrade from the same version")
  void runRejectsInvalidFlags() {
    Path demo = initDemo();
    assertEquals(
        "Error: invalid --change \"setings\": there is no such key to change; keys: settings\n",
        run("package", "run", demo.toString(), "--config", "settings=a", "--change", "setings=b")
            .err());
    assertEquals(
        "Error: invalid --upgrade-from \"%s\": has the same version, 1.0.0, and a node would not upgrade\n"
            .formatted(demo),
        run("package", "run", demo.toString(), "--upgrade-from", demo.toString()).err());
  }

  @Test
  @DisplayName("validate fails for a missing directory")
  void validateMissingDirectory() {
    CommandResult result = run("package", "validate", folder.resolve("no").toString());
    assertEquals(1, result.code());
    assertTrue(result.out().startsWith("ERROR config.json: "), result::out);
    assertEquals(1, run("package", "validate").code());
  }

  @Test
  @DisplayName("push uploads the built image unchanged, and a second push uploads no blobs")
  void buildAndPush() throws IOException {
    Path demo = initDemo();
    Path image = folder.resolve("image");
    try (LocalRegistry registry = LocalRegistry.start(folder)) {
      Map<String, String> environment = loggedIn(registry);
      String name = registry.address() + "/team/demo:1.0.0";
      CommandResult built =
          run(
              "package",
              "build",
              demo.toString(),
              "--base",
              "this-computer",
              "--layout",
              image.toString(),
              "--tag",
              name);
      assertEquals(0, built.code(), built::err);
      String digest = built.out().strip().substring(name.length() + 1);
      CommandResult pushed =
          CommandResult.of(environment, "package", "push", image.toString(), name);
      assertEquals(
          new CommandResult(0, "%s@%s (3 blobs uploaded)\n".formatted(name, digest), ""), pushed);
      assertEquals(
          Files.readString(image.resolve("blobs").resolve(digest.replace(':', '/'))),
          manifest(registry, "team/demo", "1.0.0"));
      assertEquals(
          "%s@%s (0 blobs uploaded)\n".formatted(name, digest),
          CommandResult.of(environment, "package", "push", image.toString(), name).out());
      CommandResult anonymous = run("package", "push", image.toString(), name);
      assertEquals(1, anonymous.code());
      assertTrue(anonymous.err().contains("docker login " + registry.address()), anonymous::err);
    }
  }

  @Test
  @DisplayName(
      "build produces the same image whether the base comes from a registry or a directory")
  void buildOnRegistryBase() throws IOException {
    Path demo = initDemo();
    Path base = folder.resolve("base");
    try (LocalRegistry registry = LocalRegistry.start(folder)) {
      Map<String, String> environment = loggedIn(registry);
      String name = registry.address() + "/bases/shell:1";
      writeBase(base);
      assertEquals(
          0, CommandResult.of(environment, "package", "push", base.toString(), name).code());

      CommandResult stored = build(environment, demo, name, folder.resolve("stored"));
      assertEquals(new CommandResult(0, stored.out(), ""), stored);
      assertEquals(
          build(environment, demo, base.toString(), folder.resolve("own")).out(), stored.out());

      CommandResult absent = build(environment, demo, name + "2", folder.resolve("absent"));
      assertEquals(
          new CommandResult(1, "", "Error: " + name + "2: image not found in the registry\n"),
          absent);
      CommandResult anonymous = build(Map.of(), demo, name, folder.resolve("stranger"));
      assertTrue(anonymous.err().contains("docker login " + registry.address()), anonymous::err);
    }
  }

  private static String manifest(LocalRegistry registry, String repository, String tag) {
    URI uri =
        URI.create("http://%s/v2/%s/manifests/%s".formatted(registry.address(), repository, tag));
    HttpRequest request =
        HttpRequest.newBuilder(uri)
            .headers("Authorization", "Basic " + LocalRegistry.LOGIN, "Accept", MediaTypes.MANIFEST)
            .build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.sendAsync(request, BodyHandlers.ofString()).join().body();
    }
  }

  /// Writes a Docker config as `docker login` would, and returns the environment that selects it.
  private Map<String, String> loggedIn(LocalRegistry registry) throws IOException {
    Path docker = Files.createDirectories(folder.resolve("docker"));
    Files.writeString(
        docker.resolve("config.json"),
        "{\"auths\":{\"%s\":{\"auth\":\"%s\"}}}"
            .formatted(registry.address(), LocalRegistry.LOGIN));
    return Map.of("DOCKER_CONFIG", docker.toString());
  }

  /// Writes a minimal base image with only the programs needed to copy a package to a node.
  private void writeBase(Path layout) throws IOException {
    Path root = folder.resolve("base-root");
    Files.createDirectories(root.resolve("bin"));
    for (String program : List.of("sh", "mkdir", "cp")) {
      Files.writeString(root.resolve("bin").resolve(program), program);
    }
    ImageLayout.write(
        layout,
        "shell:1",
        Architecture.current(),
        new ImageConfig(List.of("/bin/sh"), "0:0", Map.of()),
        List.of(LayerPacker.pack("base", root, _ -> true, folder.resolve("base.layer"))));
  }

  private static CommandResult build(
      Map<String, String> environment, Path source, String base, Path layout) {
    return CommandResult.of(
        environment,
        "package",
        "build",
        source.toString(),
        "--base",
        base,
        "--layout",
        layout.toString());
  }

  @Test
  @DisplayName(
      "build rejects a missing or invalid base, an existing output path and a malformed tag")
  void buildRejectsInvalidFlags() throws IOException {
    Path demo = initDemo();
    Path image = Files.createDirectories(folder.resolve("image"));
    Files.writeString(image.resolve("mine"), "x");
    assertTrue(
        run("package", "build", demo.toString(), "--layout", image.toString())
            .err()
            .startsWith("Error: --base is required: pass an image that has a shell"));
    CommandResult there =
        run(
            "package",
            "build",
            demo.toString(),
            "--base",
            "this-computer",
            "--layout",
            image.toString());
    assertEquals(
        "Error: " + image + ": already exists; remove it or choose another path\n", there.err());
    CommandResult none =
        run(
            "package",
            "build",
            demo.toString(),
            "--base",
            demo.toString(),
            "--archive",
            folder.resolve("a.tar").toString());
    assertTrue(
        none.err().contains(": not an OCI image layout or archive; create one with: skopeo"),
        none::err);
    for (String wrong : List.of("demo", "demo:", "a b:1", "http://x/demo:1")) {
      CommandResult result =
          run(
              "package",
              "build",
              demo.toString(),
              "--base",
              "this-computer",
              "--layout",
              folder.resolve("other").toString(),
              "--tag",
              wrong);
      assertEquals(1, result.code());
      assertTrue(
          result.err().startsWith("Error: invalid image name \"" + wrong + "\""), result::err);
    }
    assertTrue(Files.notExists(folder.resolve("other")));
  }

  @Test
  @DisplayName("diff lists the differences between two versions")
  void diff() throws IOException {
    Path demo = initDemo();
    Path newer = folder.resolve("newer");
    run("package", "init", "demo", "--directory", newer.toString(), "--package-version", "1.1.0");
    Files.writeString(newer.resolve("skyhook_dir/files/defaults"), "color = white\n");
    assertEquals(
        new CommandResult(
            0,
            """
            ~ version 1.0.0: now 1.1.0
            ~ file skyhook_dir/files/defaults: content changed
            """,
            ""),
        run("package", "diff", demo.toString(), newer.toString()));
    assertEquals(
        new CommandResult(0, "", "No difference.\n"),
        run("package", "diff", demo.toString(), demo.toString()));
  }

  @Test
  @DisplayName(
      "init prompts on a terminal for options that are not set, and an empty answer takes the default")
  void initPrompts() {
    ByteArrayOutputStream asked = new ByteArrayOutputStream();
    Console console =
        new Console(
            new PrintStream(new ByteArrayOutputStream(), false, StandardCharsets.UTF_8),
            new PrintStream(asked, false, StandardCharsets.UTF_8),
            new BufferedReader(new StringReader("config, uninstall\n\n")));
    Path demo = folder.resolve("demo");
    AuthoringContext context =
        new AuthoringContext(console, () -> OutputFormat.TABLE, () -> false, () -> true, Map.of());
    int code =
        new CommandLine(new InitCommand(context))
            .execute("demo", "--directory", demo.toString(), "--package-version", "2.0.0");
    assertEquals(0, code);
    String questions = asked.toString(StandardCharsets.UTF_8);
    assertTrue(questions.contains("[apply,config,uninstall]: "), questions);
    assertTrue(questions.contains("Interrupt (none, reboot, service:NAME) [none]: "), questions);
    assertFalse(questions.contains("Version"), questions);
    assertTrue(Files.exists(demo.resolve("skyhook_dir/config.sh")));
    assertTrue(Files.notExists(demo.resolve("skyhook_dir/apply.sh")));
  }

  @Test
  @DisplayName("completion offers the subcommands and leaves paths to the shell")
  void completion() {
    String commands = run("__complete", "package", "").out();
    for (String each : List.of("init", "validate", "run", "build", "push", "diff", "status")) {
      assertTrue(commands.contains(each + "\n"), commands);
    }
    assertEquals(":0\n", run("__complete", "package", "validate", "").out());
    assertTrue(run("__complete", "package", "build", "--").out().contains("--base\n"));
  }
}
