package io.nodewright.cli.authoring;

import io.nodewright.packages.PackageFolder;
import io.nodewright.packages.skeleton.SkeletonInterrupt;
import io.nodewright.packages.trial.TrialPlan;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import picocli.CommandLine.Option;

/// The flags of `package run` that describe what to test.
final class PackageRunFlags {

  private static final int CONFIG_MAP_BYTES = 1 << 20;
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Set<String> STAGES =
      new TreeSet<>(
          List.of(
              "apply",
              "config",
              "needs-interrupt",
              "interrupt",
              "post-interrupt",
              "upgrade",
              "uninstall"));

  @Option(
      names = "--config",
      paramLabel = "<key=value>",
      description = "Set a configMap key; repeatable.")
  private List<String> config = new ArrayList<>();

  @Option(
      names = "--config-file",
      paramLabel = "<key=file>",
      description = "Set a configMap key from a file. The key defaults to the file name.")
  private List<String> configFiles = new ArrayList<>();

  @Option(
      names = "--change",
      paramLabel = "<key=value>",
      description = "New value of a key, to test a config change; repeatable.")
  private List<String> change = new ArrayList<>();

  @Option(
      names = "--change-file",
      paramLabel = "<key=file>",
      description = "Like --change, reading the value from a file.")
  private List<String> changeFiles = new ArrayList<>();

  @Option(
      names = "--label",
      paramLabel = "<key=value>",
      description = "Set a node label; repeatable.")
  private List<String> labels = new ArrayList<>();

  @Option(
      names = "--env",
      paramLabel = "<key=value>",
      description = "Set an environment variable for the steps; repeatable.")
  private List<String> environment = new ArrayList<>();

  @Option(
      names = "--interrupt",
      paramLabel = "<interrupt>",
      description = "Also test an interrupt: reboot, restartAllServices or service:<name>.")
  private String interrupt = "";

  @Option(
      names = "--upgrade-from",
      paramLabel = "<folder>",
      description = "Test an upgrade from the package in this directory.")
  private String older = "";

  @Option(
      names = "--stage",
      split = ",",
      paramLabel = "<stage>",
      description = "Run only these stages.")
  private List<String> stages = new ArrayList<>();

  @Option(
      names = "--recheck",
      description = "After the install, verify that the checks pass again and change nothing.")
  private boolean recheck;

  @Option(
      names = "--seed",
      paramLabel = "<folder>",
      description = "Copy this directory's files to the trial host's / first; repeatable.")
  private List<Path> seeds = new ArrayList<>();

  interface PackageLoader {
    PackageFolder load(Path folder) throws IOException;
  }

  /// @throws IllegalArgumentException if a flag has an invalid value
  /// @throws IOException if a file cannot be read
  TrialPlan plan(Path folder, PackageLoader loader) throws IOException {
    PackageFolder tried = loader.load(folder);
    for (String stage : stages) {
      if (!STAGES.contains(stage)) {
        throw new IllegalArgumentException(
            "invalid stage \"%s\": expected one of %s".formatted(stage, String.join(", ", STAGES)));
      }
    }
    if (recheck && !stages.isEmpty() && !stages.contains("apply") && !stages.contains("config")) {
      throw new IllegalArgumentException(
          "--recheck needs an install: add apply or config to --stage");
    }
    SortedMap<String, String> first = keys("--config", config, configFiles);
    SortedMap<String, String> changed = keys("--change", change, changeFiles);
    for (String key : changed.keySet()) {
      if (!first.containsKey(key)) {
        throw new IllegalArgumentException(
            "invalid --change \"%s\": there is no such key to change; keys: %s"
                .formatted(
                    key,
                    first.isEmpty()
                        ? "none; give it a first value with --config"
                        : String.join(", ", first.keySet())));
      }
    }
    return new TrialPlan(
        tried,
        before(tried, loader),
        first,
        changed,
        pairs("--label", labels),
        pairs("--env", environment),
        SkeletonInterrupt.parse(interrupt).agentPayload(),
        new TreeSet<>(stages),
        recheck,
        TIMEOUT,
        seeds);
  }

  private List<PackageFolder> before(PackageFolder tried, PackageLoader loader) throws IOException {
    if (older.isEmpty()) {
      return List.of();
    }
    PackageFolder before = loader.load(Path.of(older));
    if (before.version().equals(tried.version())) {
      throw new IllegalArgumentException(
          "invalid --upgrade-from \"%s\": has the same version, %s, and a node would not upgrade"
              .formatted(older, tried.version()));
    }
    return List.of(before);
  }

  private static SortedMap<String, String> keys(
      String flag, List<String> values, List<String> files) throws IOException {
    SortedMap<String, String> keys = pairs(flag, values);
    for (String file : files) {
      int equals = file.indexOf('=');
      Path path = Path.of(file.substring(equals + 1));
      String key = equals < 0 ? String.valueOf(path.getFileName()) : file.substring(0, equals);
      keys.put(key, value(path));
    }
    return keys;
  }

  private static SortedMap<String, String> pairs(String flag, List<String> texts) {
    SortedMap<String, String> pairs = new TreeMap<>();
    for (String text : texts) {
      int equals = text.indexOf('=');
      if (equals < 1) {
        throw new IllegalArgumentException(
            "invalid %s \"%s\": expected key=value".formatted(flag, text));
      }
      pairs.put(text.substring(0, equals), text.substring(equals + 1));
    }
    return pairs;
  }

  private static String value(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IOException(file + ": is a directory");
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(CONFIG_MAP_BYTES + 1);
      if (bytes.length > CONFIG_MAP_BYTES) {
        throw new IOException(file + ": exceeds the 1 MiB limit of a ConfigMap");
      }
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw new IOException(file + ": not valid UTF-8, which configMap values must be", e);
    }
  }
}
