package io.nodewright.simulation.node;

import io.nodewright.agent.host.AgentStateDirectory;
import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.Stage;
import io.nodewright.simulation.fault.Activation;
import io.nodewright.simulation.random.SeededRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/// The disk of one machine: which stages actually ran there, and the files that they left. It
/// survives Pods, reboots and the deletion of the Node. A replacement machine with the same name
/// starts with an empty disk.
public final class Host {

  /// The config key in which a reboot request lists the boots that it is to end.
  public static final String BOOT_IDS = "boot-ids";

  private final List<StageRun> begun = new ArrayList<>();
  private final List<StageRun> worked = new ArrayList<>();
  private final List<StageRun> checked = new ArrayList<>();
  private final SortedMap<PackageInstallKey, PackageFiles> packages = new TreeMap<>();
  private final LoadedFiles running = new LoadedFiles();
  private final Map<String, AgentStateDirectory> agentState = new HashMap<>();
  private final Map<String, List<String>> podsOfJob = new HashMap<>();
  private final Map<String, Integer> starts = new HashMap<>();
  private final List<Listener> listeners = new ArrayList<>();
  private final ImageCache images = new ImageCache();
  private Activation activation = Activation.INTERRUPT;
  private String bootId = "";

  /// Registers a listener, which is called synchronously as stages progress.
  public void listen(Listener listener) {
    listeners.add(listener);
  }

  /// The stage runs that started, in order.
  public List<StageRun> begun() {
    return Collections.unmodifiableList(begun);
  }

  /// The stage runs whose work succeeded, in order.
  public List<StageRun> worked() {
    return Collections.unmodifiableList(worked);
  }

  /// The stage runs whose checks also passed, in order.
  public List<StageRun> checked() {
    return Collections.unmodifiableList(checked);
  }

  /// The packages on the disk. Two hosts with equal results are in the same state.
  public SortedMap<PackageInstallKey, InstalledFiles> installed() {
    SortedMap<PackageInstallKey, InstalledFiles> installed = new TreeMap<>();
    packages.forEach((installation, files) -> installed.put(installation, files.contents()));
    installed.values().removeIf(InstalledFiles.NOTHING::equals);
    return installed;
  }

  /// The files of one package on the disk.
  public InstalledFiles installed(PackageInstallKey installation) {
    PackageFiles files = packages.get(installation);
    return files == null ? InstalledFiles.NOTHING : files.contents();
  }

  /// The package's files that are in effect for whatever `interrupt` restarts. The list has one
  /// element per named service, one for a reboot or a restart of all services, and none for `noop`.
  public List<InstalledFiles> inEffect(PackageInstallKey installation, Interrupt.Of interrupt) {
    return running.of(installation, interrupt);
  }

  /// When a config step last began to change that key; [Instant#MIN] if none has.
  public Instant configChanged(PackageInstallKey installation, String key) {
    PackageFiles files = packages.get(installation);
    return files == null ? Instant.MIN : files.configChanged(key);
  }

  public ImageCache images() {
    return images;
  }

  public void setActivation(Activation needed) {
    activation = needed;
  }

  /// Simulates drift: a manual edit of one of the package's files, if it has any.
  public void editByHand(PackageInstallKey installation) {
    Optional.ofNullable(packages.get(installation)).ifPresent(PackageFiles::editByHand);
  }

  /// Whether the package's files are missing, were edited, or differ from `wanted`.
  public boolean drifted(PackageInstallKey installation, InstalledFiles wanted) {
    PackageFiles files = packages.get(installation);
    return files == null || files.edited() || !files.contents().equals(wanted);
  }

  /// What the host needs to put these files into effect. Never [Activation#VARYING].
  Activation activation(InstalledFiles files) {
    String requested = files.config().get(BOOT_IDS);
    if (requested != null) {
      return requested.lines().anyMatch(bootId::equals) ? Activation.INTERRUPT : Activation.LIVE;
    }
    return activation == Activation.VARYING
        ? new SeededRandom(0)
            .pick(
                List.copyOf(EnumSet.range(Activation.INTERRUPT, Activation.LATE_DRAIN)),
                files.version(),
                files.config())
        : activation;
  }

  /// Whether the host is known in advance to need a drain before it can run with these files.
  public boolean needsDrain(PackageInstallKey installation, InstalledFiles files) {
    return !loaded(installation, files)
        && EnumSet.of(Activation.INTERRUPT, Activation.DRAIN).contains(activation(files));
  }

  /// Whether the kernel and all services run with these files.
  boolean loaded(PackageInstallKey installation, InstalledFiles files) {
    return running.everywhere(installation, files);
  }

  /// Puts the package's files into effect, if that takes no interrupt on this host.
  void reload(PackageInstallKey installation, BooleanSupplier drained) {
    InstalledFiles files = installed(installation);
    boolean reloads =
        switch (activation(files)) {
          case LIVE -> true;
          case DRAIN, LATE_DRAIN -> drained.getAsBoolean();
          case INTERRUPT, LATE_INTERRUPT, VARYING -> false;
        };
    if (reloads) {
      running.reloaded(installation, files);
    }
  }

  void began(StageRun run) {
    begun.add(run);
    listeners.forEach(each -> each.happened(Milestone.BEGAN, run));
  }

  /// Registers a Pod, and returns how many Pods of the same Job reached this host earlier.
  int registerPod(String job, String podUid) {
    List<String> pods = podsOfJob.computeIfAbsent(job, _ -> new ArrayList<>());
    if (!pods.contains(podUid)) {
      pods.add(podUid);
    }
    return pods.indexOf(podUid);
  }

  AgentStateDirectory agentState(String nodeWright, InstantSource clock) {
    return agentState.computeIfAbsent(nodeWright, _ -> new MemoryStateTree(clock));
  }

  void booted(String id) {
    bootId = id;
    running.booted(installed());
  }

  void restartedAll() {
    running.restartedAll(installed());
  }

  void restarted(String unit) {
    running.restarted(unit, installed());
  }

  void stepStarted(PackageStep script, StageRun run) {
    files(run).start(script, run);
  }

  void stepFinished(PackageStep script, StageRun run) {
    files(run).finish(script, run);
    if (script == PackageStep.CONFIGURE && files(run).firstConfig()) {
      running.firstConfigured(run.installation(), run.config());
    }
  }

  private PackageFiles files(StageRun run) {
    return packages.computeIfAbsent(run.installation(), _ -> new PackageFiles());
  }

  /// Counts a start of the step, and returns the number of earlier starts.
  int countStart(String step) {
    return starts.merge(step, 1, Integer::sum) - 1;
  }

  void worked(StageRun run) {
    worked.add(run);
    listeners.forEach(each -> each.happened(Milestone.WORKED, run));
  }

  void checked(StageRun run) {
    checked.add(run);
    if (run.stage() == Stage.CONFIG) {
      files(run).configChecked();
    }
    listeners.forEach(each -> each.happened(Milestone.CHECKED, run));
  }

  public enum Milestone {
    /// The stage's work started.
    BEGAN,
    /// The stage's work succeeded.
    WORKED,
    /// The stage's checks passed.
    CHECKED
  }

  @FunctionalInterface
  public interface Listener {
    void happened(Milestone milestone, StageRun run);
  }

  /// One run of a stage on this host.
  ///
  /// @param at when the run reached the milestone being reported
  /// @param generation the NodeWright's generation, read from the Pod's environment
  /// @param config the contents of the config files mounted in the Pod, keyed by ConfigMap key
  /// @param pod the Pod's UID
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

    public PackageInstallKey installation() {
      return new PackageInstallKey(nodeWright, ref.name());
    }
  }

  /// Identifies one package of one NodeWright, regardless of version.
  public record PackageInstallKey(String nodeWright, String packageName)
      implements Comparable<PackageInstallKey> {
    @Override
    public int compareTo(PackageInstallKey other) {
      int order = nodeWright.compareTo(other.nodeWright);
      return order != 0 ? order : packageName.compareTo(other.packageName);
    }
  }

  /// The files of a package on a host.
  ///
  /// @param version the installed version if all files are complete and of that version; otherwise
  ///   a description of the partial or mixed files
  /// @param config what `config` steps have written, by key
  /// @param configured the version whose `config` step finished last; empty for none
  public record InstalledFiles(
      String version, SortedMap<String, String> config, String configured) {

    public static final InstalledFiles NOTHING = new InstalledFiles("", new TreeMap<>(), "");

    public InstalledFiles {
      config = Collections.unmodifiableSortedMap(new TreeMap<>(config));
    }
  }
}
