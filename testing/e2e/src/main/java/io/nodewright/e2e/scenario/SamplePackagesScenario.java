package io.nodewright.e2e.scenario;

import io.nodewright.e2e.cluster.ImageRegistry;
import io.nodewright.e2e.cluster.RealCluster;
import io.nodewright.e2e.machine.RealNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Rolls out the three-package sample NodeWright, and checks the files that it writes.
public record SamplePackagesScenario(RealCluster cluster, Path samples) {
  private static final String LOCAL = "nodewright.local/";

  public void rollOut() throws IOException {
    NodeWrightClient all = new NodeWrightClient(cluster);
    all.apply(
        Files.readString(samples.resolve("resources/host-basics.yaml"))
            .replace(LOCAL, ImageRegistry.ADDRESS + "/e2e/"));
    all.awaitComplete("host-basics");
    for (RealNode node : cluster.nodes()) {
      has(node, "etc/motd.d/50-nodewright-motd", "This host is kept by NodeWright");
      has(node, "etc/modules-load.d/50-nodewright-modules.conf", "br_netfilter");
      has(node, "etc/sysctl.d", "");
    }
  }

  static void has(RealNode node, String path, String text) throws IOException {
    Path file = node.written(path);
    CheckFailedException.unless(
        Files.exists(file), "%s: /%s is missing".formatted(node.name(), path));
    if (Files.isRegularFile(file)) {
      String content = Files.readString(file);
      CheckFailedException.unless(
          content.contains(text),
          "%s: /%s does not contain \"%s\": %s".formatted(node.name(), path, text, content));
    }
  }
}
