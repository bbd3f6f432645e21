package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// MaintenancePolicies under the chart's RBAC and webhooks. Each test has a node pool of its own.
@Tag("sandbox")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MaintenancePolicyTest extends MaintenancePolicyTestBase {

  private String prometheusAddress;

  /// The operator starts without the CRD, as after an image-only upgrade, and must pick it up
  /// later.
  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    prometheusAddress = OperatorProcess.freeAddress();
    sandbox = Sandbox.start(SandboxOptions.in(folder).withHollowNodes(10));
    ChartRelease release =
        ChartRelease.install(
            sandbox,
            List.of("controllerManager.manager.env.prometheusUrl=http://" + prometheusAddress));
    kubectl("delete", "crd", "maintenancepolicies.nodewright.nvidia.com");
    operator = release.startOperator();
    reboot("no-crd", "no-crd", 1);
    awaitComplete("no-crd");
    assertContains(Files.readString(operator.log()), "MaintenancePolicies cannot be listed");
    sandbox.installCrds();
  }

  @Test
  void twoRebootingNodeWrightsNeverHaveTwoNodesOut() {
    policy("shared", "maxUnavailable: 1");
    CordonCounter cordons = new CordonCounter();
    try (var _ = sandbox.client().nodes().withLabel("pool", "shared").watch(cordons)) {
      reboot("kernel", "shared", 2);
      reboot("driver", "shared", 2);
      awaitComplete("kernel");
      awaitComplete("driver");
      await("all four cordons were seen", () -> cordons.concurrent.size() >= 4);
    }
    assertEquals(List.of(1, 1, 1, 1), cordons.concurrent);
    await("the slots are free", () -> status("shared").slots().isEmpty());
  }

  @Test
  void anIdleOperatorStartsWhenTheWindowOpens() {
    Instant opens = Instant.now().plusSeconds(70).truncatedTo(ChronoUnit.MINUTES);
    policy("night", window(opens));
    reboot("night", "night", 1);
    awaitComplete("night");
    Instant firstJob =
        sandbox
            .client()
            .batch()
            .v1()
            .jobs()
            .inAnyNamespace()
            .withLabel(Keys.NAME, "night")
            .list()
            .getItems()
            .stream()
            .map(job -> Instant.parse(job.getMetadata().getCreationTimestamp()))
            .min(Comparator.naturalOrder())
            .orElseThrow();
    assertFalse(firstJob.isBefore(opens), firstJob + " is before " + opens);
  }

  @Test
  @Tag("slow")
  void anOverrideLiftsAClosedWindow() throws IOException {
    Instant opens = Instant.now().plus(Duration.ofHours(6)).truncatedTo(ChronoUnit.MINUTES);
    policy("urgent", window(opens));
    reboot("urgent", "urgent", 1);
    awaitHeld("urgent", "the next opens at " + opens);
    assertContains(
        kubectl("get", "maintenancepolicies", "urgent"), "MaintenanceWindow", opens.toString());
    assertContains(plugin("maintenance-policy override urgent --for 1d --reason x"), "--for needs");
    assertContains(plugin("maintenance-policy override typo --clear"), "not found");
    assertContains(
        plugin("maintenance-policy override urgent --for 1h --reason x --dry-run"),
        "suspended until");
    assertContains(plugin("explain urgent"), "the next opens at " + opens);

    assertContains(
        plugin("maintenance-policy override urgent --for 1h --reason hotfix -y"),
        "suspended until");
    awaitComplete("urgent");
    awaitEvent("OverrideActive", "hotfix");
    assertContains(plugin("maintenance-policy override urgent --clear"), "cleared");
    awaitEvent("OverrideEnded", "applies in full");
  }

  @Test
  void anAlertHoldsAndReleasesARollout(@TempDir Path folder) throws IOException {
    try (LocalPrometheus prometheus = new LocalPrometheus(folder, prometheusAddress)) {
      prometheus.awaitAlert();
      policy(
          "alerts",
          "healthChecks: [{name: alerts, prometheus: {query: 'ALERTS{severity=\"critical\"}'}}]");
      reboot("alerts", "alerts", 1);
      awaitHeld("alerts", "alerts: the query returned EtcdDown");
      assertEquals(Map.of(), status("alerts").slots());
      prometheus.resolveAlert();
      awaitComplete("alerts");
    }
    policy("outage", "healthChecks: [{name: up, prometheus: {query: up == 0}}]");
    assertContains(status("outage").healthFailure(), "cannot connect");
  }

  @Test
  void admissionNamesEachBadFieldWithAnExample() {
    var error =
        assertThrows(
            KubernetesClientException.class,
            () ->
                policy(
                    "bad",
                    "windows: [{schedule: nightly, duration: 1h, timeZone: Berlin}], healthChecks: [{name: a, node: nod.ok}]"));
    assertContains(
        error.getStatus().getMessage(),
        "spec.windows[0].schedule",
        "0 22 * * MON-FRI",
        "spec.windows[0].timeZone",
        "Europe/Berlin",
        "spec.healthChecks[name=a].node");
    for (String limit : List.of("-1", "99999999999")) {
      assertEquals(
          422,
          assertThrows(
                  KubernetesClientException.class, () -> policy("bad", "maxUnavailable: " + limit))
              .getCode());
    }
  }

  private static String window(Instant opens) {
    return "windows: [{schedule: '%1$tM %1$tH * * *', duration: 1h}]"
        .formatted(opens.atZone(ZoneOffset.UTC));
  }

  /// Records how many nodes are cordoned after each new cordon.
  private static final class CordonCounter implements Watcher<Node> {
    private final Set<String> cordoned = new HashSet<>();
    private final List<Integer> concurrent = new CopyOnWriteArrayList<>();

    @Override
    public void eventReceived(Watcher.Action action, Node node) {
      if (!NullDefaults.flag(node.getSpec().getUnschedulable(), false)) {
        cordoned.remove(node.getMetadata().getName());
      } else if (cordoned.add(node.getMetadata().getName())) {
        concurrent.add(cordoned.size());
      }
    }

    @Override
    public void onClose(WatcherException cause) {}
  }
}
