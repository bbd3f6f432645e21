package io.nodewright.cli.docs;

import io.nodewright.engine.internal.shared.CordonDecision;
import io.nodewright.engine.internal.shared.CordonDecision.Membership;
import io.nodewright.engine.internal.shared.CordonDecision.Request;
import io.nodewright.engine.internal.shared.NodePhase;
import io.nodewright.engine.status.Verdict.Reason;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Renders the answers of [CordonDecision] as a page of the manual.
final class CordonReference {
  private static final String SOURCES =
      "core/engine/src/main/java/io/nodewright/engine/internal/shared/";

  private static final List<Set<Reason>> HOLDS =
      List.of(
          Set.of(),
          Set.of(Reason.PAUSED),
          Set.of(Reason.IGNORED),
          Set.of(Reason.STATE_UNREADABLE),
          Set.of(Reason.QUARANTINED));

  private CordonReference() {}

  static String render() {
    Markdown page = new Markdown("When a node is released", "CordonDecision.java");
    page.block(
        """
        What happens to a NodeWright's [cordon](../concepts/interrupts-and-drain.md#cordon-ownership) depends on the node's phase,
        on whether the node is still selected, and on the holds. For example, a node that has finished is released, but not while it is ignored.
        """);
    describe(page, "Phase", NodePhase.class);
    describe(page, "Result", CordonDecision.class);
    page.block(
        """
        A drain is *called off* if its work cannot start soon: the window has closed, the rollout has stopped or awaits an approval,
        a preflight has failed, the first stage is refused, or an unhealthy node or an earlier NodeWright needs the slot.
        """);
    page.table(
        "Node",
        "Phase",
        "No hold",
        "Paused or disabled",
        "Ignored",
        "Unreadable state",
        "Quarantined");
    for (NodePhase phase : EnumSet.complementOf(EnumSet.of(NodePhase.IN_SERVICE))) {
      rows(page, "Selected", phase, Membership.SELECTED);
    }
    for (NodePhase phase : EnumSet.range(NodePhase.CHANGING, NodePhase.TAKEN_BACK)) {
      rows(page, "Deselected", phase, Membership.DESELECTED);
    }
    row(
        page,
        "At the end of a deletion",
        "any",
        results(NodePhase.FAILED, Membership.DELETED, Set.of()));
    return page.toString();
  }

  /// One row, and one more for each request that changes it.
  private static void rows(Markdown page, String node, NodePhase phase, Membership membership) {
    List<String> usual = results(phase, membership, Set.of());
    row(page, node, WaitReasonReference.word(phase), usual);
    for (Request request : Request.values()) {
      String condition =
          switch (request) {
            case CALL_OFF_DRAIN -> ", and called off";
            case CONTAIN_FAILURE -> ", under `Stop` or `Rollback`";
            case FINISH_DELETION -> ", during a deletion";
          };
      List<String> results = results(phase, membership, Set.of(request));
      if (!results.equals(usual)) {
        row(page, node, WaitReasonReference.word(phase) + condition, results);
      }
    }
  }

  private static List<String> results(
      NodePhase phase, Membership membership, Set<Request> requests) {
    return HOLDS.stream()
        .map(
            holds ->
                WaitReasonReference.word(CordonDecision.of(phase, membership, holds, requests)))
        .toList();
  }

  private static void row(Markdown page, String node, String phase, List<String> results) {
    page.row(Stream.concat(Stream.of(node, phase), results.stream()).toArray(String[]::new));
  }

  private static void describe(Markdown page, String title, Class<? extends Enum<?>> type) {
    String source =
        MarkdownPage.read(MarkdownPage.ROOT.resolve(SOURCES + type.getSimpleName() + ".java"));
    page.table(title, "Meaning");
    for (Enum<?> each : type.getEnumConstants()) {
      page.row(WaitReasonReference.word(each), WaitReasonReference.comment(source, each + "\\b"));
    }
  }
}
