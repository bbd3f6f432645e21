package io.nodewright.engine.internal.plan.interrupt;

import io.nodewright.engine.action.InterruptJob;
import io.nodewright.engine.action.InterruptJobBuilder;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.facts.ReconcileContext;
import io.nodewright.engine.interrupt.InterruptGroup;
import io.nodewright.engine.interrupt.InterruptId;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.ResourceId;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.List;
import java.util.stream.Stream;

/// Collects what an interrupt's Job is built from.
///
/// @param host the package (not the machine) that the Job is created for
/// @param covered the records of all packages that share the Job
record InterruptJobInputs(
    NodeContext node,
    Stage stage,
    InterruptGroup.Ready group,
    PackageSpec host,
    List<PackageRecord> covered) {
  InterruptJob job(int nodeOrder) {
    ReconcileContext context = node.context();

    boolean reboots = group.interrupt().type() == Interrupt.Type.REBOOT;
    return InterruptJobBuilder.builder()
        .key(new JobKey(context.name(), group.host(), stage, node.name()))
        .interrupt(group.interrupt())
        .covers(group.covers())
        .nodeWrightUid(context.view().uid())
        .generation(context.view().generation())
        .host(host)
        .nodeOrder(nodeOrder)
        .allowance(reboots ? -1 : context.settings().backoffLimit())
        .deadline(node.stageTimeout(group.covers()))
        .additionalTolerations(context.view().spec().additionalTolerations())
        .resourceId(id())
        .pulledImages(node.inspections(host).pulledImages())
        .build()
        .withOptionalUnits(undeclaredUnits());
  }

  /// A unit that only a rolled-back version names may never have existed, or be uninstalled by now.
  private List<String> undeclaredUnits() {
    List<String> declared =
        node.context().view().spec().packages().values().stream()
            .flatMap(
                spec ->
                    Stream.<Interrupt>concat(
                        Stream.of(spec.interrupt()), spec.configInterrupts().values().stream()))
            .flatMap(
                each ->
                    each instanceof Interrupt.Of(_, var services)
                        ? services.stream()
                        : Stream.empty())
            .toList();
    return group.interrupt().services().stream().filter(unit -> !declared.contains(unit)).toList();
  }

  private String id() {
    NodeWrightView view = node.context().view();
    // The Node's resourceVersion makes the ID unique, as each interrupt starts from a different
    // one. The time is added because resourceVersions can repeat after an etcd restore.
    String occasion = node.node().resourceVersion() + " " + node.context().now();
    return InterruptId.ofRetry(covered, stage, group.interrupt())
        .orElseGet(
            () ->
                InterruptId.create(
                    ResourceId.of(view.name(), view.uid(), view.generation()),
                    occasion,
                    group.interrupt(),
                    group.host()));
  }
}
