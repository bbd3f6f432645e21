package io.nodewright.operator.metrics;

import static io.nodewright.operator.metrics.ReconcileFixture.aCompartment;
import static io.nodewright.operator.metrics.ReconcileFixture.aNodeWright;
import static io.nodewright.operator.metrics.ReconcileFixture.named;
import static io.nodewright.operator.metrics.ReconcileFixture.record;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.engine.Decision;
import io.nodewright.engine.inspection.DriftFinding;
import io.nodewright.engine.inspection.UpdateReport;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.lifecycle.StageState;
import io.nodewright.engine.rollout.BatchState;
import io.nodewright.engine.rollout.Strategy;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.engine.status.Since;
import io.nodewright.engine.status.Status;
import io.nodewright.engine.status.Verdict;
import io.nodewright.engine.status.Verdict.Reason;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// When time series appear and disappear.
class SeriesLifecycleTest {

  private static final String VERSIONS = "nodewright_package_stage_count";
  private static final String ROLLOUT = "nodewright_rollout_ceiling";

  private final Set<String> gone = new HashSet<>();
  private final AtomicBoolean leads = new AtomicBoolean(true);
  private final OperatorMetrics metrics =
      new OperatorMetrics(
          true, leads::get, name -> !gone.contains(name), "lease", new RequestCounter());

  @Test
  void driftSeriesFollowTheFindingsEvenIfTheStatusIsUnchanged() {
    FleetSnapshot fleet = aNodeWright().fleet();
    Decision idle = aNodeWright().decision();
    for (DriftFinding.State state : DriftFinding.State.values()) {
      DriftFinding finding = new DriftFinding("n1", "kernel", state, Instant.EPOCH, "", "");
      metrics.decided(fleet, idle.toBuilder().drift(List.of(finding)).build());
      assertEquals(Set.of(state.word()), scrape().values("nodewright_drift_nodes", "reason"));
      assertEquals(Set.of(), scrape().metrics("skyhook_drift"));
    }
    metrics.decided(fleet, idle);
    assertEquals(Set.of(), scrape().metrics("nodewright_drift_nodes"));
  }

  @Test
  void updateSeriesShowWhatThePackageReports() {
    UpdateReport report =
        UpdateReport.parse(
            List.of("nodewright.pending=0", "nodewright.held=1 runc", "nodewright.reboot=7"));
    DriftFinding finding =
        new DriftFinding(
            "n1", "os", DriftFinding.State.REPAIRING, Instant.EPOCH, "", "", Instant.EPOCH, report);
    metrics.decided(
        aNodeWright().fleet(),
        aNodeWright().decision().toBuilder().drift(List.of(finding)).build());

    assertEquals(Set.of("held", "reboot"), scrape().values("nodewright_update_nodes", "state"));
    assertEquals(
        Set.of("reboot"), scrape().values("nodewright_update_oldest_timestamp_seconds", "state"));
  }

  @Test
  void aWaitingNodeCountsOnceUnderItsMostSevereReason() {
    Decision idle = aNodeWright().decision();
    List<Verdict> waits =
        Stream.of(Reason.WAITS_FOR_BATCH, Reason.TIMED_OUT)
            .map(reason -> new Verdict("n1", "", reason, "", new Since.Unknown(), ""))
            .toList();
    metrics.decided(
        aNodeWright().fleet(),
        new Decision(
            idle.nodeWright(),
            List.of(),
            List.of(),
            waits,
            idle.status(),
            List.of(),
            idle.requeueAt()));
    assertEquals(Set.of("StageFailed"), scrape().values("nodewright_waiting_nodes", "reason"));

    reconcile(aNodeWright());
    assertEquals(Set.of(), scrape().metrics("nodewright_waiting_nodes"));
  }

  @Test
  @DisplayName("deleting a NodeWright removes only its own series")
  void deleted() {
    reconcile(aNodeWright("other"));
    reconcile(aNodeWright("tuning").wants("kernel", "1.0.0"));
    assertEquals(
        Set.of("other", "tuning"), scrape().values("nodewright_status", "nodewright_name"));

    gone.add("tuning");

    assertEquals(Set.of("other"), scrape().values("nodewright_status", "nodewright_name"));
    assertEquals(Set.of("other"), scrape().values("skyhook_status", "skyhook_name"));
    assertEquals(Set.of(), scrape().metrics("nodewright_package"));
  }

  @Test
  @DisplayName("a reconcile that finishes after the deletion does not restore any series")
  void lateReconcile() {
    gone.add("tuning");
    reconcile(aNodeWright());
    metrics.decided(aNodeWright().fleetWithout(), aNodeWright().decision());
    assertEquals(Set.of(), scrape().metrics("nodewright_"));
  }

  @Test
  @DisplayName("an old version's series are removed once no node has that version")
  void version() {
    ReconcileFixture both =
        aNodeWright()
            .wants("kernel", "2.0.0")
            .node("a", Status.IN_PROGRESS, kernel("2.0.0"))
            .node("b", Status.IN_PROGRESS, kernel("1.0.0"));
    reconcile(both);
    assertEquals(Set.of("1.0.0", "2.0.0"), scrape().values(VERSIONS, "package_version"));

    reconcile(both.node("b", Status.IN_PROGRESS, kernel("2.0.0")));
    assertEquals(Set.of("2.0.0"), scrape().values(VERSIONS, "package_version"));
  }

  @Test
  @DisplayName("an uninstalled package's series are removed once no node has it")
  void uninstalled() {
    ReconcileFixture left =
        aNodeWright().uninstalls("kernel", "1.0.0").node("a", Status.IN_PROGRESS, kernel("1.0.0"));
    reconcile(left);
    assertEquals(Set.of("1.0.0"), scrape().values(VERSIONS, "package_version"));

    reconcile(left.node("a", Status.COMPLETE));
    assertEquals(Set.of(), scrape().metrics("nodewright_package"));
  }

  @Test
  @DisplayName("a NodeWright that is being deleted exports only packages that are still on a node")
  void deleting() {
    reconcile(aNodeWright().deleting().wants("kernel", "1.0.0").node("a", Status.IN_PROGRESS));
    assertEquals(Set.of(), scrape().metrics("nodewright_package"));
  }

  @Test
  @DisplayName("changing the policy, compartment or strategy removes the old series")
  void policy() {
    reconcile(aNodeWright().compartment("__default__", aCompartment(BatchState.FIRST)));
    assertEquals(Set.of("legacy"), scrape().values(ROLLOUT, "policy_name"));

    reconcile(
        aNodeWright()
            .policy("careful", fixed(), named("workers", fixed()))
            .compartment("workers", aCompartment(BatchState.FIRST)));
    assertEquals(Set.of("careful"), scrape().values(ROLLOUT, "policy_name"));
    assertEquals(Set.of("workers"), scrape().values(ROLLOUT, "compartment_name"));
    assertEquals(Set.of("fixed"), scrape().values(ROLLOUT, "strategy"));

    reconcile(
        aNodeWright()
            .policy("careful", fixed(), named("workers", new Strategy.None()))
            .compartment("workers", aCompartment(BatchState.FIRST)));
    assertEquals(Set.of("unknown"), scrape().values(ROLLOUT, "strategy"));
    assertEquals(1, scrape().all(ROLLOUT).size());
  }

  @Test
  @DisplayName("losing leadership removes all series until the next reconcile as leader")
  void leadership() {
    reconcile(aNodeWright());
    leads.set(false);
    assertEquals(Set.of(), scrape().metrics("nodewright_"));
    assertEquals(Set.of(), scrape().metrics("skyhook_"));
    assertEquals("none", scrape().type("nodewright_status"));

    leads.set(true);
    assertEquals(Set.of(), scrape().metrics("nodewright_"));
    reconcile(aNodeWright());
    assertEquals(1, scrape().all("nodewright_node_target_count").size());
  }

  @Test
  @DisplayName("regaining leadership drops the series from the previous term")
  void leadsAgain() {
    reconcile(aNodeWright());
    metrics.startedLeading();
    assertEquals(Set.of(), scrape().metrics("nodewright_"));
  }

  private void reconcile(ReconcileFixture seen) {
    metrics.decided(seen.fleet(), seen.decision());
  }

  private Scrape scrape() {
    return Scrape.of(metrics);
  }

  private static Strategy fixed() {
    return new Strategy.Fixed(1, Strategy.Thresholds.DEFAULTS);
  }

  private static PackageRecord kernel(String version) {
    return record("kernel", version, Stage.APPLY, StageState.IN_PROGRESS, 0);
  }
}
