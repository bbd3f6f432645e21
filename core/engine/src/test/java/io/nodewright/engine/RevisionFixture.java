package io.nodewright.engine;

import static io.nodewright.engine.Fixtures.aNodeWright;
import static io.nodewright.engine.Fixtures.aPackage;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.action.EventType;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.revision.AttemptLog;
import io.nodewright.engine.revision.RevisionAnnotations;
import io.nodewright.engine.revision.RevisionId;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.status.Condition;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A test superclass with four nodes and the NodeWright `nw`, whose package is `app`.
abstract class RevisionFixture {
  final TestFleet fleet = new TestFleet().nodes("n1", "n2", "n3", "n4");

  /// A package that reboots the node, and can be uninstalled.
  static Fixtures.PackageBuilder app(String version) {
    return aPackage("app", version).interrupt(Interrupt.Type.REBOOT).uninstall(true, false);
  }

  static Fixtures.PackageBuilder live(String value) {
    return aPackage("app", "1.0.0").config("a", value);
  }

  /// A NodeWright that works on one node at a time.
  static Fixtures.NodeWrightBuilder spec(Fixtures.PackageBuilder app) {
    return aNodeWright("nw").budget(new Budget.Count(1)).with(app);
  }

  void install(Fixtures.NodeWrightBuilder spec) {
    fleet.nodeWright(spec).runToCompletion().wait(Duration.ofMinutes(1)).allActions().clear();
  }

  TestFleet edit(Fixtures.NodeWrightBuilder spec) {
    return fleet.edit("nw", spec).settle();
  }

  /// Rolls back to `spec` as `kubectl nodewright rollout undo` does, and clears the actions
  /// recorded so far.
  TestFleet undo(Fixtures.NodeWrightBuilder spec) {
    return requestUndo(spec).settle();
  }

  /// Like [#undo], before the operator has seen it.
  TestFleet requestUndo(Fixtures.NodeWrightBuilder spec) {
    String id = RevisionId.of(spec.build().spec().packages());
    fleet.allActions().clear();
    return fleet
        .edit("nw", spec)
        .annotate("nw", old -> new RevisionAnnotations(id, old.approved(), old.automatic()));
  }

  TestFleet approve() {
    String pending = fleet.published("nw").rollout().pendingApproval();
    assertFalse(pending.isEmpty(), "nothing waits for approval");
    return fleet
        .annotate("nw", old -> new RevisionAnnotations(old.rollbackTo(), pending, old.automatic()))
        .settle();
  }

  /// Dismisses every logged node, as `kubectl nodewright rollout dismiss` does for deleted ones.
  TestFleet dismiss() {
    List<String> uids = List.copyOf(attempts().entries().keySet());
    return fleet
        .annotate(
            "nw",
            old -> new RevisionAnnotations(old.rollbackTo(), old.approved(), old.automatic(), uids))
        .settle();
  }

  AttemptLog attempts() {
    return new Revisions(List.copyOf(fleet.revisions().values())).attempts();
  }

  /// Stops the node's kubelet.
  TestFleet kill(String node) {
    return fleet
        .ready(node, false)
        .taint(node, new Taint("node.kubernetes.io/unreachable", "", "NoSchedule"))
        .settle();
  }

  void assertSays(String condition, String part) {
    assertTrue(message(condition).contains(part), condition + ": " + message(condition));
  }

  /// Fails the running stage of `app` permanently, and clears the actions recorded before that.
  TestFleet fail(String node) {
    fleet.allActions().clear();
    return fleet.failAttempt(node, "app").failJob(node, "app", "BackoffLimitExceeded").settle();
  }

  /// The Jobs created on the node, such as `uninstall app:2.0.0` or `reboot`.
  List<String> ran(String node) {
    return fleet.allActions().stream()
        .flatMap(
            action ->
                switch (action) {
                  case Action.CreateStageJob(var job) when job.key().node().equals(node) ->
                      Stream.of(job.key().stage().word() + " " + job.key().ref().shown());
                  case Action.CreateInterruptJob(var job) when job.key().node().equals(node) ->
                      Stream.of(job.interrupt().type().word());
                  default -> Stream.<String>empty();
                })
        .toList();
  }

  /// The nodes on which a Job was created, in the order of their first Job.
  List<String> reached() {
    return fleet.allActions().stream()
        .flatMap(
            action ->
                action instanceof Action.CreateStageJob(var job)
                    ? Stream.of(job.key().node())
                    : Stream.empty())
        .distinct()
        .toList();
  }

  List<String> events(EventType type) {
    return fleet.allActions().stream()
        .flatMap(
            action ->
                action instanceof Action.RecordEvent(var event)
                        && event.action().equals(type.action())
                        && event.regarding() instanceof Action.Subject.OfNodeWright
                    ? Stream.of(event.note())
                    : Stream.empty())
        .toList();
  }

  /// Each revision's number and result, such as `1 Complete`.
  List<String> revisions() {
    return fleet.revisions().values().stream()
        .sorted(Comparator.comparingLong(RevisionView::number))
        .map(each -> each.number() + " " + each.state().result().word())
        .toList();
  }

  /// The message of the condition; empty if it is not true.
  String message(String type) {
    return fleet.published("nw").trueCondition(type).map(Condition::message).orElse("");
  }
}
