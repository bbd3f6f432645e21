package io.nodewright.cli.command;

import io.nodewright.api.internal.edit.UndoEdit;
import io.nodewright.cli.cluster.ApiFailure;
import io.nodewright.cli.cluster.NodeWrightClient;
import io.nodewright.cli.cluster.RevisionClient;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.cli.console.OutputFormat;
import io.nodewright.cli.migrate.ManifestObject;
import io.nodewright.cli.nodes.ResourceKind;
import io.nodewright.cli.plan.Plan;
import io.nodewright.cli.plan.PlanInput;
import io.nodewright.cli.plan.PlanText;
import io.nodewright.cli.plan.Planner;
import io.nodewright.cli.rollout.GitOpsOwner;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "undo",
    description = {
      "Return a NodeWright to the last revision that completed.",
      "Only nodes that later revisions reached do any work, within budgets and windows.",
      "With --dry-run=client -o yaml, prints the manifest to commit to Git instead."
    },
    customSynopsis = "${ROOT-COMMAND-NAME} rollout undo <nodewright> [flags]",
    footer = {
      "",
      "Examples:",
      "  kubectl nodewright rollout undo kernel-tune",
      "  kubectl nodewright rollout undo kernel-tune --to-revision 2 --yes",
      "  kubectl nodewright rollout undo kernel-tune --dry-run=client -o yaml"
    })
final class RolloutUndoCommand implements Callable<Integer> {
  private final Session session;

  @Option(
      names = "--to-revision",
      paramLabel = "<number>",
      description = "The revision to return to; 0 for the last one that completed (default).")
  private long toRevision;

  @Mixin private ConfirmFlag confirm = new ConfirmFlag();

  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = new ArrayList<>();

  RolloutUndoCommand(Session session) {
    this.session = session;
  }

  @Override
  public Integer call() {
    String name = ResourceKind.NODEWRIGHT.strip(Session.requireArguments(arguments, 1).getFirst());
    NodeWrightClient.Manifest current = session.nodeWrights().manifest(name);
    if (current.view().deleting()) {
      throw new Failure("nodewright \"%s\" is being deleted".formatted(name));
    }
    RevisionClient.StoredRevisions stored = session.revisions().of(current.view());
    RevisionView target =
        toRevision == 0
            ? defaultTarget(current.view(), stored.revisions())
            : RolloutHistoryCommand.numbered(toRevision, stored.revisions(), name);
    UndoEdit edit = new UndoEdit(current.json(), current.view(), target, stored.packagesOf(target));
    if (edit.redundant(stored.revisions())) {
      session
          .resultPrinter()
          .result("NodeWright \"%s\" is already at revision %d".formatted(name, target.number()));
    } else if (!session.dryRun()) {
      apply(edit);
    } else if (!session.format().machineReadable()) {
      preview(edit).forEach(session.console()::result);
    }
    if (session.format() == OutputFormat.YAML) {
      session.console().text(JsonYamlPrinter.manifest(edit.manifest()));
    } else if (session.format().machineReadable()) {
      session.printDocument(edit.manifest());
    }
    return 0;
  }

  /// The revision that `rollout undo` returns to by default.
  ///
  /// @throws Failure if there is none
  private static RevisionView defaultTarget(NodeWrightView nodeWright, Revisions revisions) {
    return nodeWright
        .undoTarget(revisions)
        .orElseThrow(() -> new Failure(whyNoTarget(nodeWright, revisions)));
  }

  private static String whyNoTarget(NodeWrightView nodeWright, Revisions revisions) {
    String name = nodeWright.name();
    if (!nodeWright.annotations().automatic().from().isEmpty()) {
      return "the revision that nodewright \"%s\" was rolled back to no longer exists; restore its ControllerRevisions without their ownerReferences, or revert spec.packages by hand"
          .formatted(name);
    }
    if (revisions.all().size() > 1) {
      return "no earlier revision of nodewright \"%1$s\" has completed; choose one with --to-revision, or see kubectl nodewright rollout history %1$s"
          .formatted(name);
    }
    String staying =
        nodeWright.spec().packages().values().stream()
            .filter(each -> !each.uninstallEnabled())
            .map(PackageSpec::name)
            .collect(Collectors.joining(", "));
    return "nodewright \"%1$s\" has no earlier revision; to uninstall its packages instead, %2$srun kubectl delete nodewright %1$s"
        .formatted(
            name, staying.isEmpty() ? "" : "set uninstall.enabled for " + staying + ", and then ");
  }

  private void apply(UndoEdit edit) {
    NodeWrightView nodeWright = edit.view();
    session.preview(preview(edit));
    GitOpsOwner.ofSpec(edit.stored())
        .ifPresent(
            tool ->
                session
                    .console()
                    .warning(
                        "%s manages this NodeWright, and its next sync rolls out the undone change again; suspend the sync, and commit the output of kubectl nodewright rollout undo %s --to-revision %d --dry-run=client -o yaml"
                            .formatted(tool, nodeWright.name(), edit.target().number())));
    session.confirm(confirm.given());
    // The edit may itself have corrected the spec.
    NodeWrightView edited = session.nodeWrights().mergeIfSameSpec(nodeWright, edit.patch());
    session
        .resultPrinter()
        .result(
            "NodeWright \"%1$s\" %2$s"
                .formatted(nodeWright.name(), outcome(edited, edit.target().number())));
  }

  private static String outcome(NodeWrightView nodeWright, long revision) {
    if (!nodeWright.specProblems().isEmpty()) {
      return "is held, and returns to revision %d only after this is corrected: %s"
          .formatted(revision, String.join("; ", nodeWright.specProblems()));
    }
    if (nodeWright.paused() || nodeWright.disabled()) {
      return "is %s, and returns to revision %d only after kubectl nodewright %s %s"
          .formatted(
              nodeWright.paused() ? "paused" : "disabled",
              revision,
              nodeWright.paused() ? "resume" : "enable",
              nodeWright.name());
    }
    return "is returning to revision %d; to follow it, run kubectl nodewright wait %s"
        .formatted(revision, nodeWright.name());
  }

  private List<String> preview(UndoEdit edit) {
    String packages =
        edit.target().packages().values().stream()
            .map(spec -> spec.ref().shown())
            .collect(Collectors.joining(", "));
    List<String> lines = new ArrayList<>();
    lines.add(
        "This will return NodeWright \"%s\" to revision %d (%s)."
            .formatted(edit.view().name(), edit.target().number(), packages));
    PlanInput input =
        new PlanInput(
            List.of(
                new ManifestObject(
                    "revision " + edit.target().number(), edit.manifestWithRemovals())),
            new TreeSet<>(),
            List.of(),
            List.of());
    try {
      Plan plan = Planner.planOwnWork(session.api(), session.operators(), input, Instant.now());
      lines.addAll(PlanText.lines(plan, session.format()));
    } catch (ApiFailure e) {
      lines.add("The plan cannot be shown: " + e.line()); // do not block an urgent undo
    }
    return lines;
  }
}
