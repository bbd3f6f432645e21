package io.nodewright.simulation.invariant;

import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.simulation.node.Host;
import io.nodewright.simulation.node.Host.PackageInstallKey;
import io.nodewright.simulation.server.Change;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/// Invariant `V-revert`: a config never reaches a host if it was reverted or replaced before its
/// rollout started, that is, if the package had no Job while the config was in the spec.
final class RevertedConfigInvariant implements Invariant {

  /// A config, and the period during which it was in the spec.
  private static final class Edit {
    private final SortedMap<String, String> config;
    private final Instant made;
    private Instant withdrawn = Instant.MAX;
    private boolean begun;

    Edit(SortedMap<String, String> config, Instant made) {
      this.config = config;
      this.made = made;
    }
  }

  private final JobCreationDelays delays;
  private final Map<PackageInstallKey, List<Edit>> edits = new HashMap<>();

  RevertedConfigInvariant(JobCreationDelays delays) {
    this.delays = delays;
  }

  @Override
  public String id() {
    return "V-revert";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (change.after() instanceof NodeWright stored && CheckContext.setsGoal(change)) {
      for (PackageSpec spec :
          context.state().views().nodeWright(stored).spec().packages().values()) {
        edited(context, new PackageInstallKey(change.name(), spec.name()), spec.configMap());
      }
    }
    context.createdJob(change).ifPresent(job -> created(context, job.key()));
  }

  private void edited(
      CheckContext context, PackageInstallKey of, SortedMap<String, String> config) {
    List<Edit> history = edits.computeIfAbsent(of, _ -> new ArrayList<>());
    if (!history.isEmpty() && history.getLast().config.equals(config)) {
      return;
    }
    if (!history.isEmpty()) {
      history.getLast().withdrawn = context.at();
    }
    Edit edit = new Edit(config, context.at());
    edit.begun =
        context.state().jobs().stream()
            .anyMatch(job -> job.unfinished() && installation(job.key()).equals(of));
    history.add(edit);
  }

  private void created(CheckContext context, JobKey job) {
    Instant started = context.decidedAt().minus(context.lag()).minus(JobCreationDelays.USUAL);
    for (Edit edit : edits.getOrDefault(installation(job), List.of())) {
      edit.begun |= !edit.withdrawn.isBefore(started);
    }
  }

  @Override
  public void ran(
      CheckContext context,
      String node,
      Host.Milestone what,
      Host.StageRun run,
      Findings findings) {
    if (what != Host.Milestone.BEGAN || run.stage() != Stage.CONFIG) {
      return;
    }
    findings.checked(id());
    List<Edit> same =
        edits.getOrDefault(run.installation(), List.of()).stream()
            .filter(edit -> edit.config.equals(run.config()))
            .toList();
    if (!same.isEmpty() && same.stream().allMatch(this::neverBegun)) {
      findings.violated(
          id(),
          context.at(),
          "%s runs config of %s with %s, which was withdrawn at %s before any node started it"
              .formatted(node, run.ref().key(), run.config(), same.getLast().withdrawn));
    }
  }

  private boolean neverBegun(Edit edit) {
    return !edit.begun
        && !edit.withdrawn.equals(Instant.MAX)
        && !delays.possible(edit.made, edit.withdrawn.plus(JobCreationDelays.USUAL));
  }

  private static PackageInstallKey installation(JobKey job) {
    return new PackageInstallKey(job.nodeWright(), job.ref().name());
  }
}
