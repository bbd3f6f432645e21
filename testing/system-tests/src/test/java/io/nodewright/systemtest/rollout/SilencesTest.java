package io.nodewright.systemtest.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.nodewright.api.Keys;
import io.nodewright.api.maintenance.MaintenancePolicies;
import io.nodewright.api.node.NodeViews;
import io.nodewright.api.v1alpha1.MaintenancePolicy;
import io.nodewright.engine.maintenance.MaintenanceSlot.Phase;
import io.nodewright.operator.metrics.DeliveryMetrics;
import io.nodewright.operator.settings.AlertmanagerSettings;
import io.nodewright.operator.silences.Silencer;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The silences for one node's slot, in a real Alertmanager.
@Tag("sandbox")
class SilencesTest {
  private static final String NODE = "gpu.1";
  private static final Map<String, String> ALERT = Map.of("node", NODE);

  @AutoClose private final LocalAlertmanager alertmanager;
  private final Path folder;
  private final Node node =
      new NodeBuilder()
          .withNewMetadata()
          .withName(NODE)
          .withUid("n")
          .withResourceVersion("1")
          .endMetadata()
          .withNewSpec()
          .endSpec()
          .withNewStatus()
          .addNewAddress("10.0.0.1", "InternalIP")
          .addNewAddress("fd00::1", "InternalIP")
          .addNewAddress("", "InternalIP")
          .endStatus()
          .build();
  private Instant now;
  private Silencer silencer;
  private String uid = "ours";
  private String silence =
      "{alertLabels: [node], matchers: [{name: severity, matchType: '!=', value: page}]}";

  SilencesTest(@TempDir Path folder) throws IOException {
    this.folder = folder;
    alertmanager = new LocalAlertmanager(folder);
    now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    silencer = newLeader();
  }

  @Test
  void onlyThatNodesAlertsAreMuted() {
    silence = "{matchers: [{name: severity, matchType: '!~', value: 'pa.*'}]}";
    poll(Phase.WORKING, now);
    assertTrue(alertmanager.mutes(ALERT));
    for (String ours :
        List.of("gpu.1:9100", "10.0.0.1", "10.0.0.1:9100", "fd00::1", "[fd00::1]:9100")) {
      assertTrue(alertmanager.mutes(Map.of("instance", ours)), ours);
    }
    for (String other :
        List.of("gpu-1", "gpu.10", "my-gpu.1", "10.0.0.11:9100", "110.0.0.1", "fd00::1:2")) {
      assertFalse(alertmanager.mutes(Map.of("instance", other)), other);
    }
    assertFalse(alertmanager.mutes(Map.of("alertname", "EtcdDown")));
    assertFalse(alertmanager.mutes(Map.of("node", NODE, "severity", "page")));
  }

  @Test
  void oneShortSilenceIsRenewedAcrossAFailoverAndLapsesAfterTheWork() {
    Instant since = now;
    poll(Phase.WORKING, since);
    assertEnds(now.plusSeconds(300));
    now = now.plusSeconds(60);
    poll(Phase.WORKING, since);
    assertEnds(now.plusSeconds(300));
    silencer = newLeader();
    now = now.plusSeconds(20);
    poll(Phase.WORKING, since);
    Instant end = now.plusSeconds(300);
    assertEnds(end);
    now = now.plusSeconds(60);
    poll(Phase.SOAKING, now);
    assertEnds(end);
  }

  @Test
  void onlyWorkCreatesASilence() {
    EnumSet.complementOf(EnumSet.of(Phase.WORKING)).forEach(phase -> poll(phase, now));
    assertEquals(List.of(), alertmanager.silences());
  }

  @ParameterizedTest(name = "a node that stays {0} alerts after {1} minutes")
  @CsvSource({"WORKING, 60", "UNHEALTHY, 10"})
  void aSilenceIsBounded(Phase phase, int minutes) {
    Instant since = now;
    Instant end = since.plus(Duration.ofMinutes(minutes));
    poll(Phase.WORKING, since);
    now = end.minusSeconds(60);
    poll(phase, since);
    assertEnds(end);
    now = end;
    poll(phase, since);
    silencer = newLeader();
    poll(phase, since);
    assertFalse(alertmanager.mutes(ALERT));
  }

  @Test
  void aNodeThatKeepsBecomingUnhealthyAlertsAfterMaxDuration() {
    poll(Phase.WORKING, now);
    now = now.plus(Duration.ofHours(2));
    poll(Phase.UNHEALTHY, now);
    assertFalse(alertmanager.mutes(ALERT));
  }

  @Test
  void aFailureEndsOnlyThePolicysOwnSilence() {
    poll(Phase.WORKING, now);
    node.getMetadata().setAnnotations(Map.of(Keys.status("tuning"), "erroring"));
    uid = "another-cluster";
    poll(Phase.WORKING, now);
    assertTrue(alertmanager.mutes(ALERT));
    uid = "ours";
    poll(Phase.WORKING, now);
    assertFalse(alertmanager.mutes(ALERT));
  }

  @Test
  void aFailedUpdateIsRetriedWithTheCorrectedSecret() throws IOException {
    Instant since = now;
    Files.writeString(folder.resolve("token"), "not a token");
    poll(Phase.WORKING, since);
    assertFalse(alertmanager.mutes(ALERT));
    Files.writeString(folder.resolve("token"), "valid");
    now = now.plusSeconds(15);
    poll(Phase.WORKING, since);
    assertTrue(alertmanager.mutes(ALERT));
  }

  private Silencer newLeader() {
    return new Silencer(
        new AlertmanagerSettings(alertmanager.url(), folder, Map.of()),
        _ -> Optional.of(node),
        () -> now,
        new DeliveryMetrics(new PrometheusRegistry()));
  }

  private void poll(Phase phase, Instant since) {
    String yaml =
        """
    metadata: {name: fleet, uid: %s}
    spec: {silence: %s}
    status: {slots: {%s: {nodeWright: tuning, phase: %s, since: "%s"}}}
    """
            .formatted(uid, silence, NODE, phase.word(), since);
    MaintenancePolicy policy =
        new KubernetesSerialization().unmarshal(yaml, MaintenancePolicy.class);
    silencer.poll(
        List.of(MaintenancePolicies.view(policy)), Map.of(NODE, new NodeViews().of(node)));
  }

  private void assertEnds(Instant end) {
    assertEquals(
        List.of(end),
        alertmanager.silences().stream()
            .map(each -> Instant.parse(each.path("endsAt").asString()))
            .toList());
  }
}
