package io.nodewright.e2e.scenario;

import io.nodewright.e2e.cluster.ImageRegistry;
import io.nodewright.e2e.cluster.RealCluster;
import io.nodewright.e2e.machine.RealNode;
import io.nodewright.images.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Follows the README: `./nodewright install`, one `kubectl apply` of its example, and a deletion.
public record InstallScenario(RealCluster cluster, HelmRelease release, Path project) {

  private static final String NAME = "kernel-tune";

  /// Runs the scenario on a cluster without the chart.
  public String run() throws IOException {
    install();
    List<String> pods = operatorPods();
    install();
    CheckFailedException.unless(
        pods.equals(operatorPods()), "a repeated install restarted the operator");

    List<NodeFileChanges> before = files();
    Path manifest = project.resolve("samples/resources/kernel-tune.yaml");
    command("kubectl", "label", "nodes", "--all", "pool=gpu");
    command("kubectl", "apply", "--warnings-as-errors", "--filename=" + manifest);
    new NodeWrightClient(cluster).awaitComplete(NAME);
    for (RealNode node : cluster.nodes()) {
      Path sysctls = node.written("etc/sysctl.d/zz-nodewright-" + NAME + "_tuning.conf");
      CheckFailedException.unless(
          Files.readString(sysctls).contains("vm.swappiness = 10") && bootsWithArgument(node),
          node.name() + " lacks a setting");
    }

    command("kubectl", "delete", "--timeout=12m", "--filename=" + manifest);
    List<NodeFileChanges> after = files();
    for (int i = 0; i < after.size(); i++) {
      Set<String> left = after.get(i).differsFrom(before.get(i));
      CheckFailedException.unless(left.isEmpty(), "the deletion has left " + left);
      CheckFailedException.unless(
          !bootsWithArgument(cluster.nodes().get(i)), "the deletion has left the kernel argument");
    }
    command("kubectl", "label", "nodes", "--all", "pool-");
    return "installed twice; the example changed each host, and its deletion restored them";
  }

  private void install() throws IOException {
    List<String> words =
        new ArrayList<>(
            List.of(
                project.resolve("nodewright").toString(),
                "install",
                ImageRegistry.ADDRESS + "/team",
                "--plain-http",
                "--yes"));
    words.addAll(HelmRelease.values());
    Files.writeString(
        cluster.folder().resolve("install.log"), command(words.toArray(String[]::new)));
  }

  private String command(String... words) throws IOException {
    Stream<String> environment =
        Stream.of(
            "env",
            "KUBECONFIG=" + cluster.kubeconfig(),
            "PATH=" + cluster.kubectl().getParent() + ":" + System.getenv("PATH"));
    return new ChildProcess(Stream.concat(environment, Stream.of(words)).toList()).run();
  }

  private List<String> operatorPods() {
    return release.pods().stream().map(pod -> pod.getMetadata().getName()).toList();
  }

  private List<NodeFileChanges> files() throws IOException {
    List<NodeFileChanges> all = new ArrayList<>();
    for (RealNode node : cluster.nodes()) {
      all.add(NodeFileChanges.of(node));
    }
    return all;
  }

  private static boolean bootsWithArgument(RealNode node) throws IOException {
    return Files.readString(node.written("boot/grub/grub.cfg")).contains("iommu=pt");
  }
}
