package io.nodewright.cli.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.edit.Lookup;
import io.nodewright.api.internal.edit.NodeChange;
import io.nodewright.api.internal.edit.NodeOrderEdit;
import io.nodewright.api.internal.edit.NodeReset;
import io.nodewright.api.internal.edit.NodeSummary;
import io.nodewright.api.internal.edit.PackageStageRewind;
import io.nodewright.api.internal.edit.PackageStateRemoval;
import io.nodewright.api.internal.edit.PlannedEdit;
import io.nodewright.api.internal.edit.UninstallGuard;
import io.nodewright.api.node.RolloutAnnotation;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.snapshot.NodeOrder;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.RolloutRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/// Checks which pending work and node order survive a reset or rerun.
class NodeChangesTest {

  private static final String PENDING_INTERRUPT =
      """
      {"p|1.0.0":{"name":"p","version":"1.0.0","image":"r/p","stage":"config","state":"complete",\
      "configDigest":"00ff","changedKeys":"a"}}""";

  private static NodeWrightView view(boolean uninstall) {
    return NodeWrightViews.of(
        new KubernetesSerialization()
            .unmarshal(
                """
                ---
                metadata: {name: nw}
                spec:
                  packages:
                    p:
                      version: 1.0.0
                      image: r/p
                      configMap: {a: "1"}
                      configInterrupts: {a: {type: reboot}}
                      uninstall: {enabled: true, apply: %s}
                """
                    .formatted(uninstall),
                NodeWright.class));
  }

  private static NodeSummary node(int rollout) {
    RolloutRecord order = RolloutRecord.NONE.withOrder("p", new NodeOrder("1.0.0", rollout, 3));
    return new NodeSummary(
        "n1",
        "7",
        false,
        new TreeMap<>(),
        new TreeMap<>(
            Map.of(
                Keys.nodeState("nw"),
                PENDING_INTERRUPT,
                Keys.managed("nw"),
                PENDING_INTERRUPT,
                Keys.rollout("nw"),
                RolloutAnnotation.write(order))));
  }

  private static JsonNode written(NodeChange change, NodeSummary node, String key) {
    return ((PlannedEdit.Change) change.plan(node)).patch().at("/metadata/annotations").path(key);
  }

  private static RolloutRecord rollout(NodeChange change) {
    return RolloutAnnotation.read(written(change, node(1), Keys.rollout("nw")).stringValue());
  }

  private final Lookup found = new Lookup.Found(view(false));

  @Test
  void aResetKeepsWhatTheHostHas() {
    assertTrue(written(new NodeReset("nw", found), node(1), Keys.managed("nw")).isMissingNode());
  }

  @Test
  void aResetNeverLeavesANodeWithoutAnAnnotation() {
    NodeSummary earlier =
        new NodeSummary(
            "n1",
            "7",
            false,
            new TreeMap<>(),
            new TreeMap<>(Map.of(Keys.nodeState("nw"), PENDING_INTERRUPT)));
    assertEquals(
        "{}", written(new NodeReset("nw", found), earlier, Keys.managed("nw")).stringValue());
    assertEquals(
        "{}",
        written(new NodeReset("nw", new Lookup.NotFound()), node(1), Keys.managed("nw"))
            .stringValue());
  }

  @Test
  void aResetEndsTheLatestRolloutOfAnyNode() {
    NodeChange reset =
        NodeOrderEdit.restarting(
            "nw", new NodeReset("nw", found), List.of(node(1), node(5)), _ -> true);
    assertEquals(Map.of("p", NodeOrder.reset(5)), rollout(reset).orders());
  }

  @Test
  void aRerunKeepsTheNodeOrder() {
    assertEquals(
        node(1).rollout("nw").withOrderKept(true),
        rollout(NodeOrderEdit.keeping("nw", new PackageStateRemoval("nw", "p", ""))));
  }

  @Test
  void abandoningAnUninstallForgetsAPackageOnWhichItHasNotBegun() {
    Lookup uninstalling = new Lookup.Found(view(true));
    NodeChange reset =
        new UninstallGuard("nw", uninstalling, "", "", true)
            .wrap(new NodeReset("nw", uninstalling));
    assertEquals("{}", written(reset, node(1), Keys.managed("nw")).stringValue());
  }

  @Test
  void aRerunFromAStageKeepsAPendingInterruptAndCannotSkipIt() {
    PackageSpec spec = view(false).spec().packages().firstEntry().getValue();
    assertTrue(
        written(new PackageStageRewind("nw", spec, Stage.APPLY), node(1), Keys.nodeState("nw"))
            .stringValue()
            .contains("\"changedKeys\":\"a\""));
    assertEquals(
        "has not finished stage interrupt",
        ((PlannedEdit.Skip) new PackageStageRewind("nw", spec, Stage.POST_INTERRUPT).plan(node(1)))
            .reason());
  }
}
