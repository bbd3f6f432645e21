package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.Keys;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The dashboard on 5,000 Node objects that record a rollout in progress. No operator runs, and the
/// NodeWrights have no per-node status, as on a very large cluster.
@Tag("slow")
class LargeDashboardTest {

  private static final int NODES = 5000;
  private static final String UPGRADE = "kernel-upgrade";

  @TempDir private Path folder;

  @Test
  void showsSearchesAndUpdatesEveryNode() throws IOException {
    try (Browser browser = new Browser();
        Sandbox sandbox = Sandbox.start(SandboxOptions.in(folder))) {
      populate(sandbox);
      try (RunningDashboard dashboard = RunningDashboard.start(sandbox)) {
        browser.open(dashboard.url());
        browser.awaitCount(".tiles a", NODES);
        browser.awaitText(".card", "5,000 of 5,000 complete");
        browser.screenshot("5000-nodes");

        browser.click("#attention a[href*=TaintNotTolerable]");
        browser.awaitCount(".tiles a", 12);
        browser.click("h1 a");
        browser.awaitCount(".tiles a", NODES);
        sandbox.client().nodes().withName("gpu-0000").delete();
        browser.awaitCount(".tiles a", NODES - 1);
        browser.press("/", "gpu-499");
        browser.awaitCount(".tiles a", 10);
        browser.click(".tiles [href$=gpu-4990]");
        browser.awaitText("#node h2", "gpu-4990");
      }
    }
  }

  private static void populate(Sandbox sandbox) throws IOException {
    sandbox.installCrds();
    // Stop the controller manager. It would mark every node unreachable, since none has a kubelet.
    long controllers =
        Objects.requireNonNull(sandbox.controlPlane().processes().get("kube-controller-manager"));
    ProcessHandle.of(controllers).orElseThrow().destroy();
    sandbox.apply(Files.readString(Path.of("src/test/resources/dashboard/large.yaml")));
    Map.of("host-basics", "complete", UPGRADE, "in_progress")
        .forEach(
            (name, status) ->
                sandbox
                    .client()
                    .resources(NodeWright.class)
                    .withName(name)
                    .subresource("status")
                    .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"status\":{\"status\":\"" + status + "\"}}"));
    long created =
        IntStream.range(0, NODES)
            .boxed()
            .gather(Gatherers.mapConcurrent(8, i -> sandbox.client().resource(node(i)).create()))
            .count();
    assertEquals(NODES, created);
  }

  private static Node node(int index) {
    int zone = index % 3;
    int ahead = index / 3 - (1350 - 450 * zone);
    NodeBuilder node =
        new NodeBuilder()
            .withNewMetadata()
            .withName("gpu-%04d".formatted(index))
            .addToLabels("topology.kubernetes.io/zone", "eu-west-1" + "abc".charAt(zone))
            .endMetadata();
    Map<String, String> annotations = new TreeMap<>();
    annotations.put(Keys.status("host-basics"), "complete");
    annotations.put(
        Keys.nodeState("host-basics"), state("sysctl", "2.0.0", "post-interrupt", "complete"));
    String status = "waiting";
    if (index % 419 == 200) {
      status = "blocked";
      node.editOrNewSpec()
          .addNewTaint()
          .withKey("example.com/repair")
          .withEffect("NoSchedule")
          .endTaint()
          .endSpec();
    } else if (index % 1201 == 700) {
      status = "blocked";
      node.editMetadata().addToLabels(Keys.IGNORE, "true").endMetadata();
    } else if (ahead < 0) {
      status = "complete";
      annotations.put(Keys.nodeState(UPGRADE), state("kernel", "6.8.12", "post-interrupt", status));
    } else if (ahead < 60) {
      status = "in_progress";
      annotations.put(Keys.cordon(UPGRADE), "true");
      node.editOrNewSpec().withUnschedulable(true).endSpec();
    }
    annotations.put(Keys.status(UPGRADE), status);
    return node.editMetadata().withAnnotations(annotations).endMetadata().build();
  }

  private static String state(String name, String version, String stage, String state) {
    return
"""
{"%1$s|%2$s":{"name":"%1$s","version":"%2$s","image":"example/%1$s","stage":"%3$s","state":"%4$s"}}
"""
        .formatted(name, version, stage, state);
  }
}
