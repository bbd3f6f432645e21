package io.nodewright.simulation.scenario;

import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.simulation.fault.FaultCounts;
import io.nodewright.simulation.fault.FaultPlan;
import io.nodewright.simulation.fault.PodAdmission;
import io.nodewright.simulation.fault.PodInfo;
import io.nodewright.simulation.fault.RequestInfo;
import io.nodewright.simulation.fault.RequestOutcome;
import io.nodewright.simulation.fault.StepInfo;
import io.nodewright.simulation.fault.StepOutcome;
import io.nodewright.simulation.fault.WatchDelivery;
import io.nodewright.simulation.fault.WatchEventInfo;
import io.nodewright.simulation.random.SeededRandom;
import io.nodewright.simulation.time.EventQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Turns a scenario's faults into the cluster's [FaultPlan]. Each fault draws its own random
/// numbers, so removing one leaves the others unchanged.
public class ScenarioFaults implements FaultPlan {

  private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(4);

  private final List<Disturbance.FaultWindow> windows;
  private final Instant begin;
  private final Instant faultsEnd;
  private final SeededRandom random;
  private final FaultCounts counts;
  private final EventQueue queue;

  /// @param queue the run's event queue, still at its start time
  /// @param counts records faults that the cluster itself does not count
  public ScenarioFaults(Scenario scenario, EventQueue queue, FaultCounts counts) {
    this.queue = queue;
    this.windows =
        scenario.disturbances().stream()
            .filter(Disturbance.FaultWindow.class::isInstance)
            .map(Disturbance.FaultWindow.class::cast)
            .toList();
    this.begin = queue.now();
    this.faultsEnd = begin.plus(scenario.faultsEnd());
    this.random = new SeededRandom(scenario.seed()).part("luck");
    this.counts = counts;
  }

  @Override
  public RequestOutcome request(RequestInfo request) {
    Duration there =
        Duration.ofMillis(2 + random.roll(8, "there", request.who(), request.number()));
    Duration back = Duration.ofMillis(1 + random.roll(4, "back", request.who(), request.number()));
    for (Disturbance.FaultWindow window : windows) {
      if (!on(window, request.at())) {
        continue;
      }
      Object[] keys = {window.id(), request.who(), request.number()};
      switch (window.fault()) {
        case Fault.SlowApi(Duration most) -> {
          there = there.plus(random.between(Duration.ZERO, most, "slow", keys));
          counts.fired("slow request");
        }
        case Fault.SlowEvictions(Duration most) when request.verb().equals("evict") -> {
          there = there.plus(random.between(Duration.ZERO, most, "slow eviction", keys));
          counts.fired("slow eviction");
        }
        case Fault.SlowResponses(Duration most) -> {
          back = back.plus(random.between(Duration.ZERO, most, "slow response", keys));
          counts.fired("slow response");
        }
        case Fault.ApiErrors(double share, int code) -> {
          if (random.happens(share, "error", keys)) {
            return new RequestOutcome.Rejected(there.plus(back), code);
          }
        }
        case Fault.Outage() -> {
          return new RequestOutcome.RequestLost(CLIENT_TIMEOUT);
        }
        case Fault.LostResponses(double share) -> {
          if (request.writes() && random.happens(share, "lost answer", keys)) {
            return new RequestOutcome.ResponseLost(there, CLIENT_TIMEOUT);
          }
        }
        case Fault.LostRequests(double share) -> {
          if (random.happens(share, "lost request", keys)) {
            return new RequestOutcome.RequestLost(CLIENT_TIMEOUT);
          }
        }
        case Fault.Conflicts(String kind, String name, double share) -> {
          if (request.verb().equals("patch")
              && request.kind().equals(kind)
              && isFor(name, request.name())
              && random.happens(share, "conflict", keys)) {
            counts.fired("conflict on a chosen object");
            return new RequestOutcome.Rejected(there.plus(back), 409);
          }
        }
        default -> {}
      }
    }
    return new RequestOutcome.Served(there, back);
  }

  @Override
  public Duration listDelay(String subscriber, long version) {
    for (Disturbance.FaultWindow window : windows) {
      if (on(window, queue.now()) && window.fault() instanceof Fault.SlowResponses(Duration most)) {
        counts.fired("slow list");
        return random.between(Duration.ZERO, most, "slow list", window.id(), subscriber, version);
      }
    }
    return Duration.ZERO;
  }

  @Override
  public boolean losesJobDeletions() {
    return windows.stream()
        .anyMatch(
            window -> window.fault() instanceof Fault.LostJobDeletions && on(window, queue.now()));
  }

  @Override
  public WatchDelivery watch(WatchEventInfo change) {
    for (Disturbance.FaultWindow window : windows) {
      if (!on(window, change.at())) {
        continue;
      }
      Object[] keys = {window.id(), change.subscriber(), change.version()};
      switch (window.fault()) {
        case Fault.LateWatches(String kind, Duration most) when isFor(kind, change.kind()) -> {
          counts.fired("watch late");
          return new WatchDelivery.Delivered(random.between(Duration.ZERO, most, "late", keys));
        }
        case Fault.MergedWatches(String kind, Duration lag) when isFor(kind, change.kind()) -> {
          return new WatchDelivery.Merged(lag);
        }
        case Fault.RedeliveredWatches(String kind, Duration again)
            when isFor(kind, change.kind()) && random.happens(0.3, "again", keys) -> {
          return new WatchDelivery.Redelivered(Duration.ofMillis(2), again);
        }
        case Fault.BrokenWatches(String kind, double share, Duration until, boolean empty)
            when isFor(kind, change.kind()) && random.happens(share, "breaks", keys) -> {
          return new WatchDelivery.Disconnected(until, empty);
        }
        default -> {}
      }
    }
    return new WatchDelivery.Delivered(
        Duration.ofMillis(2 + random.roll(20, "lag", change.subscriber(), change.version())));
  }

  @Override
  public PodAdmission pod(PodInfo pod) {
    for (Disturbance.FaultWindow window : windows) {
      if (!on(window, pod.at())) {
        continue;
      }
      switch (window.fault()) {
        case Fault.KubeletRejectsPods(String node, double share, String reason)
            when isFor(node, pod.node())
                && random.happens(share, "refuses", window.id(), pod.uid()) -> {
          return new PodAdmission.Rejected(Duration.ofMillis(150), reason);
        }
        case Fault.PodsNeverAcknowledged(String node, double share)
            when isFor(node, pod.node())
                && random.happens(share, "ignores", window.id(), pod.uid()) -> {
          return new PodAdmission.NeverAcknowledged();
        }
        default -> {}
      }
    }
    return PodAdmission.ACCEPTED;
  }

  @Override
  public boolean imageAvailable(PodInfo pod, String image, int pull) {
    return windows.stream()
        .noneMatch(
            window ->
                on(window, pod.at())
                    && window.fault() instanceof Fault.ImageMissing(String part)
                    && image.contains(part));
  }

  @Override
  public StepOutcome step(StepInfo step) {
    Duration takes =
        random.between(
            Duration.ofMillis(100),
            Duration.ofMillis(2_500),
            "takes",
            step.node(),
            step.packageName(),
            step.stage(),
            step.step(),
            step.earlier());
    for (Disturbance.FaultWindow window : windows) {
      if (!on(window, step.at())) {
        continue;
      }
      switch (window.fault()) {
        case Fault.SlowSteps(String node, Duration most) when isFor(node, step.node()) -> {
          counts.fired("slow step");
          takes =
              takes.plus(
                  random.between(Duration.ZERO, most, "slow", window.id(), step.node(), step.at()));
        }
        case Fault.FailingSteps wrong when isFor(wrong, step) -> {
          Optional<StepOutcome> result = outcome(wrong.how(), step.step(), takes);
          if (result.isPresent()) {
            return result.get();
          }
        }
        case Fault.NodesFail(String nodeWright, String version, double share)
            when step.step() == StepInfo.Step.WORK
                && nodeWright.equals(step.nodeWright())
                && isFor(version, step.version())
                && Inspection.of(step.stage()).isEmpty()
                && random.happens(share, "node fails", window.id(), step.node()) -> {
          counts.fired("random node failure");
          return new StepOutcome.Exits(takes, 1);
        }
        default -> {}
      }
    }
    return new StepOutcome.Exits(takes, 0);
  }

  @Override
  public boolean breaksService(String text, String service) {
    Fault broken = new Fault.ConfigBreaksInterrupt(text, service);
    return windows.stream()
        .anyMatch(window -> on(window, queue.now()) && window.fault().equals(broken));
  }

  @Override
  public boolean inspectionFails(StepInfo step) {
    return windows.stream()
        .anyMatch(
            window ->
                on(window, step.at())
                    && window.fault() instanceof Fault.InspectionErrors(String node, double share)
                    && isFor(node, step.node())
                    && random.happens(share, "inspection", window.id(), step.pod().uid()));
  }

  @Override
  public boolean stuckTerminating(PodInfo pod) {
    return windows.stream()
        .anyMatch(
            window ->
                on(window, pod.at())
                    && window.fault() instanceof Fault.PodsStuckTerminating(String node)
                    && isFor(node, pod.node()));
  }

  @Override
  public Duration shutdownTime(PodInfo pod) {
    Fault slow = new Fault.SlowShutdown(pod.job());
    return windows.stream().anyMatch(window -> on(window, pod.at()) && window.fault().equals(slow))
        ? Duration.ofHours(1)
        : FaultPlan.super.shutdownTime(pod);
  }

  private static boolean isFor(Fault.FailingSteps wrong, StepInfo step) {
    return step.earlier() < wrong.times()
        && wrong.nodeWright().equals(step.nodeWright())
        && wrong.name().equals(step.packageName())
        && isFor(wrong.stage(), step.stage())
        && isFor(wrong.node(), step.node());
  }

  private static Optional<StepOutcome> outcome(
      Fault.StepFailure how, StepInfo.Step step, Duration takes) {
    return switch (how) {
      case WORK_FAILS -> only(step, StepInfo.Step.WORK, new StepOutcome.Exits(takes, 1));
      case INTERRUPT_FAILS -> only(step, StepInfo.Step.INTERRUPT, new StepOutcome.Exits(takes, 1));
      case INTERRUPT_HANGS -> only(step, StepInfo.Step.INTERRUPT, new StepOutcome.Hangs());
      case CHECK_FAILS -> only(step, StepInfo.Step.CHECK, new StepOutcome.Exits(takes, 1));
      case COPY_FAILS -> only(step, StepInfo.Step.COPY, new StepOutcome.Exits(takes, 1));
      case HANGS -> only(step, StepInfo.Step.WORK, new StepOutcome.Hangs());
      case OUT_OF_MEMORY -> only(step, StepInfo.Step.WORK, new StepOutcome.OutOfMemory(takes));
      case KILLED_AFTER_WORK ->
          only(step, StepInfo.Step.WORK, new StepOutcome.KilledAfterWork(takes));
    };
  }

  private static Optional<StepOutcome> only(
      StepInfo.Step step, StepInfo.Step wanted, StepOutcome result) {
    return step == wanted ? Optional.of(result) : Optional.empty();
  }

  private boolean on(Disturbance.FaultWindow window, Instant at) {
    return !at.isBefore(begin.plus(window.from()))
        && at.isBefore(begin.plus(window.to()))
        && at.isBefore(faultsEnd);
  }

  private static boolean isFor(String wanted, String name) {
    return wanted.isEmpty() || wanted.equals(name);
  }

  @Override
  public String podCreationRefused(String job) {
    boolean forbidden =
        windows.stream()
            .anyMatch(
                window -> window.fault() instanceof Fault.PodsForbidden && on(window, queue.now()));
    if (forbidden) {
      counts.fired("pod creation forbidden");
    }
    return forbidden ? "exceeded quota" : "";
  }
}
