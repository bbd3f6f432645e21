package io.nodewright.simulation.invariant;

import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.simulation.node.Host;
import io.nodewright.simulation.node.Host.Installation;
import io.nodewright.simulation.server.Change;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/// V-revert: a config that was reverted or replaced before any node began it never reaches a host.
/// It counts as begun if the package had a Job at any time while the config was in the spec.
final class WithdrawnEdits implements Invariant {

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

  private final WriteDelays delays;
  private final Map<Installation, List<Edit>> edits = new HashMap<>();

  WithdrawnEdits(WriteDelays delays) {
    this.delays = delays;
  }

  @Override
  public String id() {
    return "V-revert";
  }

  @Override
  public void changed(Moment moment, Change<?> change, Findings findings) {
    if (change.after() instanceof NodeWright stored && !Moment.byOperator(change)) {
      for (PackageSpec spec :
          moment.state().views().nodeWright(stored).spec().packages().values()) {
        edited(moment, new Installation(change.name(), spec.name()), spec.configMap());
      }
    }
    moment.createdJob(change).ifPresent(job -> created(moment, job.key()));
  }

  private void edited(Moment moment, Installation of, SortedMap<String, String> config) {
    List<Edit> history = edits.computeIfAbsent(of, _ -> new ArrayList<>());
    if (!history.isEmpty() && history.getLast().config.equals(config)) {
      return;
    }
    if (!history.isEmpty()) {
      history.getLast().withdrawn = moment.at();
    }
    Edit edit = new Edit(config, moment.at());
    edit.begun =
        moment.state().jobs().stream()
            .anyMatch(job -> job.unfinished() && installation(job.key()).equals(of));
    history.add(edit);
  }

  private void created(Moment moment, JobKey job) {
    Instant started = moment.decidedAt().minus(moment.lag()).minus(WriteDelays.USUAL);
    for (Edit edit : edits.getOrDefault(installation(job), List.of())) {
      edit.begun |= !edit.withdrawn.isBefore(started);
    }
  }

  @Override
  public void ran(
      Moment moment, String node, Host.Moment what, Host.StageRun run, Findings findings) {
    if (what != Host.Moment.BEGAN || run.stage() != Stage.CONFIG) {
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
          moment.at(),
          "%s runs config of %s with %s, which was withdrawn at %s before any node began it"
              .formatted(node, run.ref().key(), run.config(), same.getLast().withdrawn));
    }
  }

  private boolean neverBegun(Edit edit) {
    return !edit.begun
        && !edit.withdrawn.equals(Instant.MAX)
        && !delays.possible(edit.made, edit.withdrawn.plus(WriteDelays.USUAL));
  }

  private static Installation installation(JobKey job) {
    return new Installation(job.nodeWright(), job.ref().name());
  }
}
