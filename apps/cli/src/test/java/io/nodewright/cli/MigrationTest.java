package io.nodewright.cli;

import static io.nodewright.cli.SkyhookCluster.skyhook;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.legacy.Conversion;
import io.nodewright.api.legacy.LegacyKeys;
import io.nodewright.api.legacy.LegacyKind;
import io.nodewright.api.legacy.MigrationHold;
import io.nodewright.api.value.Times;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import tools.jackson.databind.JsonNode;

/// One migration from start to end, with the chart's RBAC and webhooks. The steps build on each
/// other.
@Tag("sandbox")
@Tag("slow")
class MigrationTest {

  private static final String STATUS = "/status/status";
  private static final String CONDITIONS = "/status/conditions";
  private static final String ANNOTATIONS = "/metadata/annotations";
  private static final String CONFIG_MAPS =
      "/api/v1/namespaces/nodewright/configmaps?labelSelector=";
  private static final String POLICY = LegacyKind.POLICY.targetPath() + "/careful";

  private final SkyhookCluster cluster;

  MigrationTest() throws IOException {
    cluster = new SkyhookCluster();
  }

  @BeforeEach
  void seed() throws IOException {
    cluster.seed();
  }

  @AfterEach
  void close() throws IOException {
    cluster.close();
  }

  @Test
  void migratesFromThePrecheckToTheRemovalOfTheLegacyCrds() throws IOException {
    precheck();
    hold();
    adoption();
    waitsForLegacyPod();
    invalidSkyhook();
    admission();
    rename();
    ownNodeWright();
    aSkyhookThatIsCreatedAgainUpdatesItsMirror();
    rollbackWindow();
    deletion();
    ordering();
    withoutLegacyCrds();
    rolloutState();
  }

  /// Before the upgrade, --check lists the blockers.
  private void precheck() {
    CommandResult check = cluster.plugin("migrate", "--check");
    assertContains(
        check.out() + check.err(),
        "NotMirrored",
        "0/3",
        "rolling (in_progress)",
        "Skyhook broken: spec.priority",
        "Skyhook tuning: package grub has an abandoned install of 1.2.4",
        "Skyhook tuning: new nodes get the taint key",
        "Skyhook broken: not reviewed",
        "Skyhook idle: interruptionBudget.count: 0",
        "pod nodewright/rolling-motd");
    assertEquals(1, check.code());
  }

  /// An unfinished Skyhook rollout blocks every NodeWright and is reported.
  private void hold() throws IOException {
    cluster.upgrade();
    cluster.await("tuning", CONDITIONS, "SkyhookRolloutUnfinished");
    cluster.await("rolling", CONDITIONS, "SkyhookRolloutUnfinished");

    assertEquals("tuning", Conversion.annotation(cluster.nodeWright("tuning"), Keys.MIRRORED_FROM));
    assertContains(
        cluster.plugin("explain", "tuning").out(), "rolling (in_progress)", "migrate --check");
    assertContains(cluster.log(), "Migration hold");
    assertFalse(cluster.get("/api/v1/nodes").toString().contains(Keys.PREFIX));

    cluster.await("halted", CONDITIONS, "SkyhookRolloutUnfinished");
    cluster.kubectl("delete skyhook halted --timeout=2m");
    assertContains(cluster.kubectl("get configmap halted-boot-1.2.3 -o yaml"), "kind: NodeWright");
  }

  /// Completed state is adopted with no Job and no cordon, across a crash.
  private void adoption() throws IOException {
    var disruption =
        cluster
            .sandbox()
            .client()
            .nodes()
            .withLabel("skyhook.nvidia.com/pool")
            .informOnCondition(
                nodes ->
                    nodes.stream()
                        .map(Node::getSpec)
                        .anyMatch(
                            spec ->
                                NullDefaults.flag(spec.getUnschedulable(), false)
                                    || !spec.getTaints().isEmpty()));
    cluster.kubectl("delete skyhook rolling --timeout=2m");
    cluster.await("tuning", CONDITIONS, "the node is frozen");
    assertContains(cluster.plugin("migrate", "--check").out(), "2/3", "hollow-1");
    cluster.await("rolling", "/status/nodeStatus/hollow-3", "complete");

    cluster.killOperator();
    cluster.kubectl("delete validatingadmissionpolicybinding freeze");
    cluster.restartOperator();
    cluster.await("tuning", "/status/completeNodes", "3/3");

    assertEquals(0, cluster.jobs(Keys.NAME, "tuning"));
    assertTrue(disruption.cancel(true), "a node was cordoned or tainted");
    assertFalse(
        cluster.nodeWright("tuning").at(CONDITIONS).toString().contains(MigrationHold.CONDITION));
    for (String label : List.of(Keys.NAME, Keys.NODE_METADATA)) {
      JsonNode adopted = cluster.get(CONFIG_MAPS + label + "," + LegacyKeys.of(label));
      assertEquals(
          List.of("NodeWright"),
          adopted.findValues("ownerReferences").stream()
              .flatMap(owners -> owners.findValuesAsString("kind").stream())
              .distinct()
              .toList());
    }
  }

  /// No Job starts on a node with an unfinished Skyhook package pod.
  private void waitsForLegacyPod() throws IOException {
    cluster.await("neighbor", "/status/packageList", "motd");
    assertEquals(0, cluster.jobs(Keys.NODE, "occupied"));
    assertContains(cluster.events("reason=Migration"), "No stage starts on occupied");

    cluster.kubectl("delete pod rolling-motd --force");

    cluster.until("a Job starts", () -> cluster.jobs(Keys.NODE, "occupied") == 1);
  }

  /// An invalid Skyhook gets an event and can be fixed, and a deleted mirror is recreated.
  private void invalidSkyhook() throws IOException {
    assertContains(
        cluster.events("reason=MirrorFailed,involvedObject.name=broken"), "spec.priority");

    cluster.kubectl("patch skyhook broken --type=merge -p", "spec: {priority: 3}");
    cluster.await("broken", ANNOTATIONS, Keys.LEGACY_MIGRATED_AT);
    String uid = cluster.nodeWright("broken").at("/metadata/uid").stringValue();
    cluster.kubectl("delete nodewright broken --wait=false");

    cluster.until(
        "it is created again",
        () -> !cluster.nodeWright("broken").at("/metadata/uid").stringValue(uid).equals(uid));
  }

  /// Migrated objects are read-only.
  private void admission() throws IOException {
    assertContains(
        cluster.kubectl("label skyhook tuning team=gpu"), "deprecated", Keys.GROUP_VERSION);
    assertDenied(
        "is migrated to NodeWright and is read-only",
        () -> cluster.kubectl("annotate skyhook tuning skyhook.nvidia.com/pause=true"));
    assertDenied(
        "group and is read-only",
        () ->
            cluster.kubectl(
                "patch deploymentpolicy.skyhook.nvidia.com careful --type=merge -p",
                "spec: {default: {budget: {count: 2}}}"));
    assertDenied(
        "1 Skyhook(s): [tuning]",
        () -> cluster.kubectl("delete deploymentpolicy.skyhook.nvidia.com careful"));
    assertContains(
        cluster.kubectl(
            "patch skyhook tuning --dry-run=server --type=merge -p",
            "spec: {packages: {grub: {image: 'example/grub:latest'}}}"),
        "version 1.2.3 is pulled");
  }

  /// Applying the converted manifest does not change the NodeWright's spec.
  private void rename() throws IOException {
    String exported = cluster.file(cluster.kubectl("get skyhook tuning -o yaml"));
    cluster.apply(cluster.plugin("migrate", "-f", exported).out());

    assertEquals(1, cluster.nodeWright("tuning").at("/metadata/generation").asInt());
    assertContains(cluster.plugin("migrate", "--check").out(), "3/3");
    assertContains(
        cluster.plugin("migrate", "--check", "-o", "json").out(),
        "\"ready\": true",
        "\"phase\": \"Adopted\"");
    assertEquals(
        "",
        cluster.events("type=Warning,involvedObject.kind=NodeWright,involvedObject.name=tuning"));
  }

  /// A NodeWright that the user applied adopts legacy state too.
  private void ownNodeWright() throws IOException {
    cluster.kubectl("label node hollow-3 skyhook.nvidia.com/status_own=complete");
    cluster.kubectl(
        "annotate node hollow-3", "skyhook.nvidia.com/nodeState_own=" + SkyhookCluster.STATE);
    cluster.apply(
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: own}
        spec:
          nodeSelectors: {matchLabels: {kubernetes.io/hostname: hollow-3}}
          packages: {grub: {version: 1.2.3, image: example/grub, interrupt: {type: reboot}}}
        """);
    cluster.await("own", "/status/completeNodes", "1/1");

    assertEquals(0, cluster.jobs(Keys.NAME, "own"));
    assertContains(
        cluster.apply(skyhook("own", 1, "node", "")), "only if it is an unedited mirror");
    cluster.until(
        "the difference is reported",
        () ->
            cluster
                .events("reason=MirrorFailed,involvedObject.name=own")
                .contains("The spec differs"));
  }

  private void aSkyhookThatIsCreatedAgainUpdatesItsMirror() throws IOException {
    cluster.kubectl("delete skyhook idle --timeout=2m");
    cluster.apply(
        """
        apiVersion: skyhook.nvidia.com/v1alpha1
        kind: Skyhook
        metadata: {name: idle}
        spec:
          nodeSelectors: {matchLabels: {kubernetes.io/hostname: hollow-2}}
          priority: 1
          packages: {motd: {version: 1.0.0, image: example/motd}}
        """);
    cluster.await("idle", "/status/completeNodes", "1/1");

    cluster.kubectl("label node hollow-2", Keys.LEGACY_IGNORE + "=true");
    cluster.until(
        "the node is ignored",
        () ->
            !cluster.nodeWright("idle").at(CONDITIONS).toString().contains("No nodes have ignore"));
    assertContains(cluster.plugin("node", "unignore", "hollow-2").out(), "no longer ignored");
    cluster.await("idle", CONDITIONS, "No nodes have ignore label set");

    cluster.kubectl("delete skyhook idle --timeout=2m");
    cluster.kubectl("delete nodewright idle --cascade=orphan --timeout=2m");
    cluster.kubectl("annotate node hollow-2", Keys.nodeState("idle") + "-");
    assertEquals(2, cluster.jobs(Keys.NAME, "idle"));
    cluster.apply(
        """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: idle}
        spec:
          nodeSelectors: {matchLabels: {kubernetes.io/hostname: hollow-2}}
          priority: 1
          packages: {motd: {version: 1.0.0, image: example/motd}}
        """);
    cluster.await("idle", "/status/completeNodes", "1/1");
  }

  /// A reset survives an operator restart, and legacy state is pruned after the rollback window.
  private void rollbackWindow() throws IOException {
    assertEquals(
        SkyhookCluster.STATE,
        Conversion.annotation(cluster.node("hollow-0"), LegacyKeys.of(Keys.nodeState("tuning"))));
    String yesterday = Times.text(Instant.now().minus(Duration.ofHours(24)));
    cluster.kubectl(
        "annotate --overwrite nodewright tuning",
        Keys.PAUSE + "=true",
        Keys.LEGACY_MIGRATED_AT + "=" + yesterday);
    cluster.kubectl(
        "patch deploymentpolicy careful --type=merge -p",
        "metadata: {annotations: {%s: '0', %s: old, own: kept}}\nspec: {default: {budget: {count: 2}}}"
            .formatted(Keys.MIRRORED_GENERATION, Keys.MIRRORED_SPEC));
    cluster.killOperator();
    cluster.kubectl(
        "patch node hollow-2 --field-manager=earlier-operator -p",
        "metadata: {annotations: {skyhook.nvidia.com/cordon_tuning: 'true'}}\nspec: {unschedulable: true}");
    cluster.kubectl(
        "annotate node hollow-0", Keys.nodeState("tuning") + "-", Keys.version("tuning") + "-");
    cluster.restartOperator();
    cluster.await("tuning", ANNOTATIONS, Keys.LEGACY_PRUNED_AT);

    assertEquals("", Conversion.annotation(cluster.node("hollow-0"), Keys.nodeState("tuning")));
    assertTrue(cluster.node("hollow-2").at("/spec/unschedulable").asBoolean(false));
    assertFalse(cluster.node("hollow-2").toString().contains("f:unschedulable"), "a claim is left");
    for (String node : SkyhookCluster.TUNED_NODES) {
      assertEquals(
          Set.of("pool"),
          Pattern.compile("skyhook\\.nvidia\\.com/(\\w+)")
              .matcher(cluster.node(node).toString())
              .results()
              .map(match -> match.group(1))
              .collect(Collectors.toSet()));
    }
    assertEquals(0, cluster.get(CONFIG_MAPS + Keys.LEGACY_NAME + "%3Dtuning").path("items").size());
    assertEquals("", cluster.kubectl("get pod tuning-grub --ignore-not-found"));
    cluster.until(
        "the outdated policy is synced",
        () -> cluster.get(POLICY).at("/spec/default/budget/count").asInt() == 1);
    assertEquals("kept", Conversion.annotation(cluster.get(POLICY), "own"));
  }

  /// Deleting a Skyhook removes only its own finalizer and ends mirroring.
  private void deletion() throws IOException {
    cluster.kubectl("delete skyhook tuning --wait=false");
    cluster.until(
        "only the foreign finalizer is left",
        () ->
            cluster
                .get(LegacyKind.SKYHOOK.path() + "/tuning")
                .at("/metadata/finalizers")
                .toString()
                .equals("[\"example.com/backup\"]"));
    assertFalse(Conversion.terminating(cluster.nodeWright("tuning")));

    cluster.kubectl("delete nodewright tuning --wait=false");
    cluster.kubectl("patch nodewright tuning --type=merge -p", "metadata: {finalizers: null}");
    cluster.apply(skyhook("skipped", 1, "all", "skyhook.nvidia.com/disable: 'true'"));
    cluster.await("skipped", STATUS, "disabled");
    assertTrue(cluster.nodeWright("tuning").isMissingNode());

    cluster.kubectl("patch skyhook tuning --type=merge -p", "metadata: {finalizers: null}");
    cluster.kubectl("delete deploymentpolicy.skyhook.nvidia.com careful");
    assertFalse(cluster.get(POLICY).isMissingNode());
  }

  /// Skyhooks sequenced node, all, node run in that order, and honor pause and disable.
  private void ordering() throws IOException {
    cluster.addTracePackage();
    Path hold = Files.createFile(cluster.sandbox().node("node-1").file("/etc/hold"));
    cluster.apply(
        skyhook("driver-install", 1, "node", "")
            + skyhook("cluster-config", 2, "all", "")
            + skyhook("workload-setup", 3, "node", "")
            + skyhook("later", 4, "node", "skyhook.nvidia.com/pause: 'true'"));

    cluster.await("cluster-config", "/status/nodeStatus/node-0", "complete");
    assertContains(
        cluster.plugin("explain", "workload-setup", "--node", "node-0").out(), "cluster-config");
    assertEquals(0, cluster.jobs(Keys.NAME, "workload-setup"));
    Files.delete(hold);
    cluster.await("workload-setup", "/status/completeNodes", "2/2");

    for (String node : List.of("node-0", "node-1")) {
      assertEquals(
          List.of("driver-install", "cluster-config", "workload-setup"),
          Files.readAllLines(cluster.sandbox().node(node).file("/etc/trace")));
    }
    cluster.await("later", STATUS, "paused");
    assertEquals(0, cluster.jobs(Keys.NAME, "later") + cluster.jobs(Keys.NAME, "skipped"));
    assertFalse(cluster.log().contains("\"level\":\"error\""), cluster.log());
  }

  /// The operator keeps working when the legacy CRDs are removed.
  private void withoutLegacyCrds() throws IOException {
    cluster.kubectl(
        "delete crd skyhooks.skyhook.nvidia.com deploymentpolicies.skyhook.nvidia.com --timeout=2m");
    cluster.until(
        "it is noticed", () -> cluster.log().contains("the legacy CRDs are not installed"));

    cluster.kubectl("annotate nodewright later", Keys.PAUSE + "-", Keys.DISABLE + "=true");

    cluster.await("later", STATUS, "disabled");
    assertContains(
        cluster.plugin("migrate", "--check").out(), "pruned when the rollback window ends");
  }

  /// A stopped rollout and an unfinished config change are carried over from the Skyhook.
  private void rolloutState() {
    for (String name : List.of("halted", "suspended")) {
      assertContains(
          cluster.nodeWright(name).path("status").toString(),
          "boot:1.2.3",
          "\"configUpdates\":{\"boot\":[\"grub.conf\"]}");
      assertContains(
          Conversion.annotation(cluster.node("hollow-3"), Keys.nodeState(name)),
          "\"changedKeys\":\"grub.conf\"");
    }
    assertContains(cluster.nodeWright("halted").path("status").toString(), "\"shouldStop\":true");
    assertEquals(0, cluster.jobs(Keys.NAME, "halted"));
  }

  private static void assertDenied(String reason, Executable request) {
    assertContains(assertThrows(IOException.class, request).toString(), reason);
  }

  private static void assertContains(String text, String... parts) {
    for (String part : parts) {
      assertTrue(text.contains(part), () -> "no \"%s\" in:%n%s".formatted(part, text));
    }
  }
}
