package io.nodewright.simulation.node;

import io.nodewright.agent.host.StateTree;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The disk of one machine: which stages really ran there, and what they left. It outlives Pods,
/// reboots, and the Node object; a new machine under an old name has a new one.
public final class Host {

  private final List<StageRun> begun = new ArrayList<>();
  private final List<StageRun> worked = new ArrayList<>();
  private final List<StageRun> checked = new ArrayList<>();
  private final SortedMap<Installation, PackageFiles> packages = new TreeMap<>();
  private final RunningState running = new RunningState();
  private final Map<String, StateTree> agentState = new HashMap<>();
  private final Map<String, List<String>> podsOfJob = new HashMap<>();
  private final Map<String, Integer> beginnings = new HashMap<>();
  private final List<Listener> listeners = new ArrayList<>();

  /// Tells of every run from now on, within the event in which it happens.
  public void listen(Listener listener) {
    listeners.add(listener);
  }

  /// Runs of a stage's work that began, in order.
  public List<StageRun> begun() {
    return Collections.unmodifiableList(begun);
  }

  /// Runs of a stage's work that came to success, in order: their effect is on the disk.
  public List<StageRun> worked() {
    return Collections.unmodifiableList(worked);
  }

  /// Runs whose check came to success too, in order: the stage has run to its end.
  public List<StageRun> checked() {
    return Collections.unmodifiableList(checked);
  }

  /// What is on the disk now. Two hosts with equal answers are in the same state.
  public SortedMap<Installation, Installed> installed() {
    SortedMap<Installation, Installed> installed = new TreeMap<>();
    packages.forEach((installation, files) -> installed.put(installation, files.contents()));
    installed.values().removeIf(Installed.NOTHING::equals);
    return installed;
  }

  /// What is on the disk of one package.
  public Installed installed(Installation installation) {
    PackageFiles files = packages.get(installation);
    return files == null ? Installed.NOTHING : files.contents();
  }

  /// What was on the disk of a package when the things that this interrupt restarts last started:
  /// one entry for each service, and none for a `noop`.
  public List<Installed> inEffect(Installation installation, Interrupt.Of interrupt) {
    return running.of(installation, interrupt);
  }

  /// When a config step last began to change that key; [Instant#MIN] if none has.
  public Instant configChanged(Installation installation, String key) {
    PackageFiles files = packages.get(installation);
    return files == null ? Instant.MIN : files.configChanged(key);
  }

  void began(StageRun run) {
    begun.add(run);
    listeners.forEach(each -> each.happened(Moment.BEGAN, run));
  }

  /// How many other Pods of that Job came here before this one.
  int meets(String job, String podUid) {
    List<String> pods = podsOfJob.computeIfAbsent(job, _ -> new ArrayList<>());
    if (!pods.contains(podUid)) {
      pods.add(podUid);
    }
    return pods.indexOf(podUid);
  }

  StateTree agentState(String nodeWright, InstantSource clock) {
    return agentState.computeIfAbsent(nodeWright, _ -> new MemoryStateTree(clock));
  }

  void booted() {
    running.booted(installed());
  }

  void restartedAll() {
    running.restartedAll(installed());
  }

  void restarted(String unit) {
    running.restarted(unit, installed());
  }

  void stepStarted(Script script, StageRun run) {
    files(run).start(script, run);
  }

  void stepFinished(Script script, StageRun run) {
    files(run).finish(script, run);
    if (script == Script.CONFIGURE && files(run).firstConfig()) {
      running.firstConfigured(run.installation(), run.config());
    }
  }

  private PackageFiles files(StageRun run) {
    return packages.computeIfAbsent(run.installation(), _ -> new PackageFiles());
  }

  /// How often that step began here before; counts this beginning.
  int begins(String step) {
    return beginnings.merge(step, 1, Integer::sum) - 1;
  }

  void worked(StageRun run) {
    worked.add(run);
    listeners.forEach(each -> each.happened(Moment.WORKED, run));
  }

  void checked(StageRun run) {
    checked.add(run);
    if (run.stage() == Stage.CONFIG) {
      files(run).configChecked();
    }
    listeners.forEach(each -> each.happened(Moment.CHECKED, run));
  }

  /// What happens in a run of a stage.
  public enum Moment {
    /// Its work began.
    BEGAN,
    /// Its work came to success.
    WORKED,
    /// Its check came to success.
    CHECKED
  }

  /// Who is told of runs.
  @FunctionalInterface
  public interface Listener {
    /// Something happened in a run.
    void happened(Moment moment, StageRun run);
  }

  /// One run of a stage on this host.
  ///
  /// @param at when its work began, succeeded, or its check succeeded
  /// @param nodeWright name of the NodeWright
  /// @param nodeWrightUid its UID, from the Pod
  /// @param generation its generation, from the Pod
  /// @param config content of the config files that the Pod brought, by key
  /// @param pod UID of the Pod
  /// @param job name of the Job
  public record StageRun(
      Instant at,
      String nodeWright,
      String nodeWrightUid,
      long generation,
      PackageRef ref,
      Stage stage,
      SortedMap<String, String> config,
      String pod,
      String job) {

    public StageRun {
      config = Collections.unmodifiableSortedMap(new TreeMap<>(config));
    }

    /// The package that it changes.
    public Installation installation() {
      return new Installation(nodeWright, ref.name());
    }
  }

  /// What is installed by whom.
  public record Installation(String nodeWright, String packageName)
      implements Comparable<Installation> {
    @Override
    public int compareTo(Installation other) {
      int order = nodeWright.compareTo(other.nodeWright);
      return order != 0 ? order : packageName.compareTo(other.packageName);
    }
  }

  /// How it is installed.
  ///
  /// @param version what the `apply` and `upgrade` steps that really ran have left: a plain version
  ///   only if all files are complete and of that version
  /// @param config what `config` steps have written, by key
  /// @param configured version whose `config` step finished last; empty for none
  public record Installed(String version, SortedMap<String, String> config, String configured) {

    /// The package is not there.
    public static final Installed NOTHING = new Installed("", new TreeMap<>(), "");

    public Installed {
      config = Collections.unmodifiableSortedMap(new TreeMap<>(config));
    }
  }
}
