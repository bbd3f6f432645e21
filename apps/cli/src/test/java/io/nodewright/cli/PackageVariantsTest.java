package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.oci.image.Architecture;
import io.nodewright.oci.image.ImageConfig;
import io.nodewright.oci.image.ImageLayout;
import io.nodewright.oci.layer.LayerPacker;
import io.nodewright.oci.layer.TarReader;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The package commands on packages that differ from the one that `package init` creates.
class PackageVariantsTest {

  @TempDir Path folder;

  @BeforeEach
  void init() {
    succeed("init my_demo --directory @demo --stages apply,uninstall --package-version 1.0.0+b5");
  }

  @Test
  void imageKeepsPrivateModesAndExtraDirectories() throws IOException {
    write("demo/root_dir/etc/secret", "x", 0600);
    write("demo/profiles/a", "x", 0664);
    Files.setAttribute(folder.resolve("demo/profiles"), "unix:mode", 0700);

    CommandResult built = succeed("build @demo --base this-computer --layout @image");

    assertTrue(built.out().startsWith("my_demo:1.0.0-b5 "), built::out);
    assertEquals("Note: including profiles\n", built.err());
    Map<String, Integer> modes = new TreeMap<>();
    Path layer =
        new ImageLayout(folder.resolve("image")).layerFiles(Architecture.current()).getLast();
    TarReader.eachInLayer(layer, (entry, _) -> modes.put(entry.path(), entry.header().getMode()));
    assertEquals(0600, modes.get("skyhook-package/root_dir/etc/secret"));
    assertEquals(0700, modes.get("skyhook-package/profiles"));
    assertEquals(0644, modes.get("skyhook-package/profiles/a"));
  }

  @Test
  void earlierBuildsStayOutOfTheImage() {
    String first = succeed("build @demo --base this-computer --layout @demo/image").out();
    assertEquals(first, succeed("build @demo --base this-computer --archive @demo/a.tar").out());
    assertEquals(first, succeed("build @demo --base this-computer --archive @demo/a.tar").out());
  }

  @Test
  void childInheritsStepsFromItsParent() throws IOException {
    succeed("build @demo --base this-computer --layout @parent");
    write("child/config.json", Files.readString(folder.resolve("demo/config.json")), 0644);

    fail("validate @child", "--base");
    succeed("validate @child --base @parent --strict");
    succeed("build @child --base @parent --layout @image");
    assertEquals(3, new ImageLayout(folder.resolve("image")).layers().size());
  }

  @Test
  void buildsForAnotherPlatform() throws IOException {
    for (String program : List.of("sh", "mkdir", "cp")) {
      write("root/bin/" + program, "", 0755);
    }
    ImageLayout.write(
        folder.resolve("base"),
        "base:1",
        "s390x",
        new ImageConfig(List.of(), "0:0", Map.of()),
        List.of(
            LayerPacker.pack("base", folder.resolve("root"), _ -> true, folder.resolve("layer"))));

    succeed("build @demo --base @base --platform linux/s390x --layout @image");

    assertEquals("s390x", new ImageLayout(folder.resolve("image")).architecture());
    fail("build @demo --base this-computer --platform linux/s390x --layout @x", "no image for");
    fail("build @demo --base @base --platform s390x --layout @x", "invalid --platform");
    fail("push @image @image localhost/demo:1 --dry-run", "one per platform");
  }

  @Test
  void diffStreamsLargeFilesAndComparesModes() throws IOException {
    succeed("init my_demo --directory @new --stages apply,uninstall --package-version 1.0.0+b5");
    for (String name : List.of("demo", "new")) {
      try (var sparse = new RandomAccessFile(write(name + "/driver", name, 0644).toFile(), "rw")) {
        sparse.setLength(3L << 30);
      }
    }
    write("demo/key", "", 0644);
    write("new/key", "", 0600);

    assertEquals(
        "~ file driver: content changed\n~ file key: mode 0644, now 0600\n",
        succeed("diff @demo @new").out());
  }

  @Test
  void invalidConfigIsRejected() throws IOException {
    Path mine = write("mine", "precious", 0644);
    fail("run @demo --config @mine=x", "invalid config key");
    fail("run @demo --config ../mine=x", "invalid config key");
    assertEquals("precious", Files.readString(mine));
    Files.write(mine, new byte[] {(byte) 0xfc});
    fail("run @demo --config-file @mine", "mine: not valid UTF-8");
    Files.write(mine, new byte[2 << 20]);
    fail("run @demo --config-file @mine", "mine: exceeds the 1 MiB limit");
  }

  @Test
  @Tag("sandbox")
  void trialProvidesSeedsAndEnvironmentAndLeavesLinkTargetsAlone() throws IOException {
    Path mine = write("mine", "precious", 0644);
    Files.createSymbolicLink(
        Files.createDirectory(folder.resolve("demo/configmaps")).resolve("key"), mine);
    write("seed/etc/default/grub", "", 0644);
    write("seed/sbin/update-grub", "#!/bin/sh\n", 0755);
    write("demo/profiles/a", "", 0644);
    write("demo/skyhook_dir/apply_check.sh", "#!/bin/sh\n", 0755);
    write(
        "demo/skyhook_dir/apply.sh",
        """
        #!/bin/sh -ex
        ls /etc/sysctl.d /etc/default/grub profiles/a
        update-grub
        test "$LC_ALL $LD_LIBRARY_PATH $JAVA_TOOL_OPTIONS $JAVA_HOME" = "C /a -XX:+UseG1GC /b"
        mkdir -p root_dir/etc
        touch root_dir/etc/zürich.crt
        """,
        0755);

    CommandResult result =
        succeed(
            "run @demo --stage apply --seed @seed --config key=x --env LC_ALL=C"
                + " --env LD_LIBRARY_PATH=/a --env JAVA_TOOL_OPTIONS=-XX:+UseG1GC --env JAVA_HOME=/b");

    assertTrue(result.out().contains("rich.crt"), result::out);
    assertEquals("precious", Files.readString(mine));
  }

  @Test
  @Tag("sandbox")
  void longOutputIsTruncatedAndEscaped() throws IOException {
    write("demo/skyhook_dir/apply.sh", "#!/bin/sh\nseq 500000\nprintf '\\033[2J'\nexit 1\n", 0755);
    String out = fail("run @demo --stage apply", "earlier bytes omitted").out();
    assertTrue(out.contains("500000"));
    assertFalse(out.contains("\033"));
  }

  @Test
  @Tag("slow")
  void containerdSampleSetsPluginKeysOnlyWhereImportsAreMerged() throws IOException {
    Files.createSymbolicLink(
        folder.resolve("sample"),
        Path.of(System.getProperty("project.root"), "samples/packages/containerd-config")
            .toAbsolutePath());
    write("drop-in.toml", "[plugins.\"io.containerd.grpc.v1.cri\"]\nenable_cdi = true\n", 0644);
    String trial = "run @sample --stage apply --seed @seed --config-file @drop-in.toml";
    write("seed/usr/local/sbin/containerd", "#!/bin/sh\necho containerd x v1.7.27 abc\n", 0755);
    assertFalse(fail(trial, "need containerd 2").out().contains("+ /etc/containerd"));
    write("seed/usr/local/sbin/containerd", "#!/bin/sh\necho containerd x v2.0.5 abc\n", 0755);
    assertTrue(succeed(trial).out().contains("+ /etc/containerd"));
  }

  private Path write(String name, String text, int mode) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.setAttribute(Files.writeString(file, text), "unix:mode", mode);
  }

  private CommandResult succeed(String line) {
    CommandResult result = run(line);
    assertEquals(0, result.code(), result::toString);
    return result;
  }

  private CommandResult fail(String line, String message) {
    CommandResult result = run(line);
    assertEquals(1, result.code(), result::toString);
    assertTrue(result.toString().contains(message), result::toString);
    return result;
  }

  /// Runs a `package` command. `@` in the line expands to the test's directory.
  private CommandResult run(String line) {
    return CommandResult.of(
        Map.of(),
        Stream.of(("package " + line).split(" ", -1))
            .map(word -> word.replace("@", folder + "/"))
            .toArray(String[]::new));
  }
}
