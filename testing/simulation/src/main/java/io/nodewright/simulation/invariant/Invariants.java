package io.nodewright.simulation.invariant;

import io.nodewright.engine.Decision;
import io.nodewright.simulation.node.Host;
import io.nodewright.simulation.operator.WriteOrigin;
import io.nodewright.simulation.scenario.Scenario;
import io.nodewright.simulation.scenario.UserAction;
import io.nodewright.simulation.server.ApiServer;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/// Runs all per-step invariants. Those that concern a whole run are in the `run` package: V-live,
/// V-quiet, V-crash, V-isolation and V-status.
public final class Invariants {

  private final EventQueue queue;
  private final WriteOrigin origin;
  private final Duration lag;
  private final Duration asked;
  private final ClusterState state;
  private final HostAudit audit;
  private final ExemptNodes exempt = new ExemptNodes();
  private final Findings findings;
  private final List<Invariant> all;

  public Invariants(
      Scenario scenario,
      EventQueue queue,
      ApiServer server,
      WriteOrigin origin,
      Function<String, Optional<Host>> hosts,
      Findings findings) {
    this.queue = queue;
    this.origin = origin;
    this.lag = Lag.of(scenario);
    this.asked = Lag.asked(scenario);
    this.state = new ClusterState(server);
    this.findings = findings;
    this.audit = new HostAudit(state, hosts, scenario.settings().reapplyOnReboot());
    WriteDelays delays = new WriteDelays(scenario);
    Windows windows = new Windows(scenario);
    this.all =
        List.of(
            new Budget(Lag.clock(scenario)),
            new MembersWork(),
            new CordonsWithinBudget(),
            new MaintenanceLimits(scenario, windows, exempt),
            new DrainsEndWithWindow(scenario.maintenance(), windows, exempt),
            new HealthIsPartOfWork(scenario.maintenance(), exempt),
            new HostsRunTheSpec(audit),
            new PendingConfigHolds(audit),
            new WithdrawnEdits(delays),
            new FirstNode(delays),
            new ServingNodesStay(scenario.settings().reapplyOnReboot()),
            new ReadyMeansDone(hosts),
            new OrdersStay(),
            new StopsStay(),
            new GateKept(scenario.settings().reapplyOnReboot()),
            new TaintsHold(),
            new SpecsStay(),
            new Order(),
            new Dag(),
            new Hold(),
            new Once(scenario),
            new DeletionEnds(),
            new Size(),
            new EntriesBegin(),
            new CompleteStays(),
            new OneUnfinishedJob(),
            new EntryBeforeJob(),
            new RecordBeforeMark(),
            new DecidedOn(origin),
            new ReadsItsWrites(scenario),
            new OneLeader(),
            new NoOldAttempt(),
            new UninstallFromSettled(),
            new StartsHeld(),
            new LeftoversStay(scenario.settings().reapplyOnReboot()),
            new ConfigEditsWait(),
            new ErroringMeansTimedOut(),
            new OthersKeys(),
            new CordonsKept(),
            new UncordonAlone(),
            new QuietBeforeInterrupt(),
            new InterruptAlone(),
            new AllowanceSpent(),
            new SkippedAtInterrupt(),
            new UninstallInterruptEnds(),
            new GenerationOfComplete());
  }

  public ClusterState state() {
    return state;
  }

  /// Checks a stored change, and then applies it to the cluster state.
  public void changed(Change<?> change) {
    Moment moment = moment();
    exempt.observe(moment, change);
    all.forEach(each -> each.changed(moment, change, findings));
    state.apply(change);
    audit.applied(change);
  }

  /// Checks a stage's progress on a host.
  public void ran(String node, Host.Moment what, Host.StageRun run) {
    Moment moment = moment();
    all.forEach(each -> each.ran(moment, node, what, run, findings));
    audit.ran(node, what, run);
  }

  /// Reports a successful user action to the invariants.
  public void acted(UserAction action) {
    Moment moment = moment();
    all.forEach(each -> each.acted(moment, action));
  }

  /// Runs the final checks, once the cluster has converged and the operator has stopped writing.
  public void settled() {
    Moment moment = new Moment(queue.now(), state, queue.now(), lag, asked);
    all.forEach(each -> each.settled(moment, findings));
  }

  /// The installed and loaded files on each host, for each package in a spec.
  public SortedMap<String, String> hosts() {
    return audit.governedState();
  }

  /// Checks the decision of a reconcile.
  public void decided(Instant at, Decision decision) {
    all.forEach(each -> each.decided(at, decision, findings));
  }

  private Moment moment() {
    Instant now = queue.now();
    Instant decided = origin.decidedAt();
    return new Moment(now, state, decided.isAfter(now) ? now : decided, lag, asked);
  }
}
