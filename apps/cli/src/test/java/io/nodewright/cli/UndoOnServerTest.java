package io.nodewright.cli;

import static io.nodewright.cli.MaintenancePolicyTestBase.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.nodewright.api.Keys;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.revision.RevisionId;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.json.JsonMapper;

/// What the plugin reports about a rollback, on hollow nodes.
@Tag("sandbox")
@ExtendWith(PlanCluster.SharedResolver.class)
@Tag("slow")
record UndoOnServerTest(PlanCluster cluster) {
  private static final String PACKAGES =
      "packages: {tool: {version: %s, image: example/tool, uninstall: {enabled: true}}}";

  @AfterEach
  void cleanUp() {
    cluster.deleteNodeWrights();
  }

  @Test
  void planAndExplainSeeAnOwedUninstallWithoutTheAnnotation() throws IOException {
    String extra = "packages: {tool: {version: 1.0.0, image: example/tool}%s}";
    cluster.rollOut("owed", PlanCluster.nodeWright("owed", "0", extra.formatted("")));
    cluster.rollOut(
        "owed",
        PlanCluster.nodeWright(
            "owed",
            "0",
            extra.formatted(
                ", extra: {version: 2.0.0, image: example/extra, uninstall: {enabled: true}}")));
    cluster.patchNode(0, "{\"spec\":{\"taints\":[{\"key\":\"held\",\"effect\":\"NoSchedule\"}]}}");
    try {
      succeeds("rollout undo owed --yes");
      Await.until(
          "the rollback is recorded",
          PlanCluster.TIMEOUT,
          () -> succeeds("rollout history owed").contains("RolledBack"));
      annotate("owed", Keys.ROLLBACK_TO, "null");

      assertContains(succeeds("explain owed"), "0/1 nodes complete");
      assertContains(
          cluster
              .plan(
                  PlanCluster.nodeWright(
                      "owed",
                      "0",
                      extra.formatted(""),
                      "additionalTolerations: [{key: held, operator: Exists}]"))
              .out(),
          "extra:2.0.0  uninstall");
    } finally {
      cluster.patchNode(0, "{\"spec\":{\"taints\":null}}");
    }
  }

  @Test
  void undoExplainsThatThereIsNothingToReturnTo() {
    cluster.sandbox.apply(PlanCluster.nodeWright("only", "none", PACKAGES.formatted("1.0.0")));
    Await.until(
        "the revision is stored",
        PlanCluster.TIMEOUT,
        () -> cluster.run("rollout", "history", "only", "--revision", "1").code() == 0);

    assertContains(succeeds("rollout undo only --to-revision 1"), "already at revision 1");
    assertContains(
        cluster.run("rollout", "undo", "only").err(),
        "no earlier revision",
        "kubectl delete nodewright only");

    String id =
        RevisionId.of(
            NodeWrightViews.of(
                    cluster.client().resources(NodeWright.class).withName("only").require())
                .spec()
                .packages());
    annotate(
        "only",
        Keys.ROLLED_BACK,
        JsonMapper.shared()
            .writeValueAsString("{\"from\":\"%s\",\"to\":\"0123456789abcdef\"}".formatted(id)));
    assertContains(cluster.run("rollout", "undo", "only").err(), "no longer exists");
  }

  @Test
  void undoLeavesOutUnrelatedWorkAndSaysThatAPauseHoldsIt() {
    cluster.rollOut("undone", PlanCluster.nodeWright("undone", "1", PACKAGES.formatted("1.0.0")));
    cluster.rollOut("undone", PlanCluster.nodeWright("undone", "1", PACKAGES.formatted("2.0.0")));

    cluster.sandbox.apply(
        PlanCluster.nodeWright(
            "pending", "2 3", "rollout: {pauseAt: [1]}", PACKAGES.formatted("1.0.0")));

    assertFalse(succeeds("rollout undo undone --dry-run").contains("pending"));

    succeeds("pause undone --yes");
    assertContains(succeeds("rollout undo undone --yes"), "only after kubectl nodewright resume");
    succeeds("resume undone --yes");
  }

  @Test
  void undoSaysThatADroppedSafeguardHoldsIt() {
    cluster.rollOut("held", PlanCluster.nodeWright("held", "1", PACKAGES.formatted("1.0.0")));
    cluster.rollOut("held", PlanCluster.nodeWright("held", "1", PACKAGES.formatted("2.0.0")));
    // The webhook would correct the annotation.
    mutateOnly(new LabelSelectorBuilder().addToMatchLabels("matches", "nothing").build());
    try {
      Await.until(
          "the annotation is stored",
          PlanCluster.TIMEOUT,
          () ->
              annotate("held", Keys.SAFEGUARDS, "\"rollout.pauseAt\"")
                  .containsKey(Keys.SAFEGUARDS));
      assertContains(
          succeeds("rollout undo held --yes"), "is held, and returns to revision 1 only");
    } finally {
      mutateOnly(new LabelSelector());
      annotate("held", Keys.SAFEGUARDS, "\"\"");
    }
  }

  @Test
  void undoLeavesATimeoutOfZeroANumber() {
    for (String version : List.of("1.0.0", "2.0.0")) {
      cluster.rollOut(
          "zero",
          PlanCluster.nodeWright("zero", "1", PACKAGES.formatted(version + ", stageTimeout: 0")));
    }

    assertContains(succeeds("rollout undo zero --dry-run=client -o yaml"), "stageTimeout: 0");
  }

  private void mutateOnly(LabelSelector objects) {
    cluster
        .client()
        .admissionRegistration()
        .v1()
        .mutatingWebhookConfigurations()
        .resources()
        .forEach(
            each ->
                each.accept(
                    stored ->
                        stored
                            .getWebhooks()
                            .forEach(webhook -> webhook.setObjectSelector(objects))));
  }

  private Map<String, String> annotate(String name, String key, String json) {
    return cluster
        .client()
        .resources(NodeWright.class)
        .withName(name)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"annotations\":{\"%s\":%s}}}".formatted(key, json))
        .getMetadata()
        .getAnnotations();
  }

  private String succeeds(String command) {
    CommandResult result = cluster.run(command.split(" ", -1));
    assertEquals(0, result.code(), result::toString);
    return result.out();
  }
}
