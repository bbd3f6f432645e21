package io.nodewright.e2e.scenario;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.e2e.cluster.KubectlPlugin;
import io.nodewright.e2e.cluster.RealCluster;
import io.nodewright.e2e.cluster.TestImages;
import io.nodewright.e2e.machine.RealNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import tools.jackson.databind.json.JsonMapper;

/// Tests a package author's workflow: builds every sample package with `kubectl nodewright package
/// build`, pushes it, installs it on a node and uninstalls it.
public record PackageAuthorScenario(RealCluster cluster, Path samples, KubectlPlugin plugin) {
  private static final String NAME = "every-sample";
  private static final String LOCAL = "nodewright.local/";
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  private static final List<String> PACKAGES =
      List.of(
          "containerd-config",
          "file-tree",
          "kernel-modules",
          "motd",
          "scheduled-job",
          "sysctl-lite",
          "systemd-dropin");

  private static final SortedSet<String> INSTALLED_FILES =
      new TreeSet<>(
          List.of(
              "etc/containerd/conf.d/90-nodewright-runtime.toml",
              "etc/cron.d/nodewright-nightly",
              "etc/modules-load.d/50-nodewright-drivers.conf",
              "etc/motd.d/50-nodewright-greeting",
              "etc/profile.d/50-nodewright-proxy.sh",
              "etc/sysctl.d/90-nodewright-tuning.conf",
              "etc/systemd/system/chrony.service.d/50-nodewright-clock.conf",
              "usr/local/sbin/nodewright-host-facts",
              "usr/local/sbin/nodewright-nightly"));

  /// Runs the scenario and returns a one-line summary.
  public String run() throws IOException {
    for (String name : PACKAGES) {
      publish(name);
    }
    RealNode node = cluster.nodes().getLast();
    NodeFileChanges before = NodeFileChanges.of(node);
    NodeWrightClient all = new NodeWrightClient(cluster);
    cluster
        .client()
        .nodes()
        .withName(node.name())
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"labels\":{\"samples\":\"yes\"}}}");
    all.apply(
        Files.readString(samples.resolve("resources/every-sample.yaml"))
            .replace(LOCAL, TestImages.repository("of") + "/"));
    plugin.run(List.of("wait", NAME, "--timeout=8m", "--kubeconfig=" + cluster.kubeconfig()));
    SortedSet<String> missing = new TreeSet<>(INSTALLED_FILES);
    missing.removeAll(NodeFileChanges.of(node).differsFrom(before));
    CheckFailedException.unless(missing.isEmpty(), node.name() + ": missing files: " + missing);
    all.delete(NAME);
    cluster.until("the samples are uninstalled", TIMEOUT, () -> !all.names().contains(NAME));
    SortedSet<String> left = NodeFileChanges.of(node).differsFrom(before);
    CheckFailedException.unless(
        left.isEmpty(), node.name() + ": changed after the uninstall: " + left);
    return "%d packages built, pushed, installed and cleanly uninstalled"
        .formatted(PACKAGES.size());
  }

  private void publish(String name) throws IOException {
    Path source = samples.resolve("packages").resolve(name);
    String version =
        new JsonMapper()
            .readTree(Files.readString(source.resolve("config.json")))
            .path("package_version")
            .asString("");
    Path layout = cluster.folder().resolve("images/of-" + name);
    String image = TestImages.reference("of/" + name, version);
    plugin.run(
        List.of(
            "package",
            "build",
            source.toString(),
            "--base=" + TestImages.reference(TestImages.SHELL, "1"),
            "--layout=" + layout,
            "--tag=" + image,
            "--plain-http"));
    plugin.run(List.of("package", "push", layout.toString(), image, "--plain-http"));
  }
}
