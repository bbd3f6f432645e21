package io.nodewright.engine.lifecycle;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/// The state of one package version on a node: one entry in the annotation `nodeState_<name>`.
///
/// @param image the image from the spec, without tag or digest
/// @param containerSha the digest that the recorded run was pinned to; empty if none
/// @param restarts failed attempts of the current stage
/// @param interruptPending whether the package's own interrupt has yet to run on this node
/// @param sequence among the records of one package, the highest is current and the rest are
///   history
/// @param unknownMembers JSON fields from a later operator version, by name; they are preserved
/// @param configDigest the [ConfigChecksum#digest] that `apply`, `upgrade` or `config` last started
///   with; empty if unknown
@RecordBuilder
@RecordBuilder.Options(enableWither = false, interpretNotNulls = true, defaultNotNull = true)
public record PackageRecord(
    PackageRef ref,
    String image,
    String containerSha,
    Stage stage,
    StageState state,
    int restarts,
    boolean interruptPending,
    int sequence,
    SortedMap<String, String> unknownMembers,
    String configDigest,
    PendingWork pending) {

  /// A record whose config is unknown.
  public PackageRecord(
      PackageRef ref,
      String image,
      String containerSha,
      Stage stage,
      StageState state,
      int restarts,
      boolean interruptPending,
      int sequence,
      SortedMap<String, String> unknownMembers) {
    this(
        ref,
        image,
        containerSha,
        stage,
        state,
        restarts,
        interruptPending,
        sequence,
        unknownMembers,
        "");
  }

  /// A record without pending work.
  public PackageRecord(
      PackageRef ref,
      String image,
      String containerSha,
      Stage stage,
      StageState state,
      int restarts,
      boolean interruptPending,
      int sequence,
      SortedMap<String, String> unknownMembers,
      String configDigest) {
    this(
        ref,
        image,
        containerSha,
        stage,
        state,
        restarts,
        interruptPending,
        sequence,
        unknownMembers,
        configDigest,
        PendingWork.NONE);
  }

  public PackageRecord {
    unknownMembers =
        unknownMembers.isEmpty()
            ? Collections.emptySortedMap()
            : Collections.unmodifiableSortedMap(new TreeMap<>(unknownMembers));
  }

  /// The record for a stage that starts now, with the spec's version and image.
  public static PackageRecord starting(PackageSpec spec, Stage stage, boolean interruptPending) {
    return new PackageRecord(
        spec.ref(),
        spec.image(),
        spec.containerSha(),
        stage,
        StageState.IN_PROGRESS,
        0,
        interruptPending,
        0,
        Collections.emptySortedMap());
  }

  /// A copy at the start of another stage, with the spec's image.
  public PackageRecord movedTo(Stage next, PackageSpec spec) {
    boolean interrupted = next == Stage.POST_INTERRUPT;
    boolean replaces =
        next.before(Stage.CONFIG)
            && !(next.isUninstall() && installed().version().equals(ref.version()));
    PendingWork left =
        new PendingWork(
            interrupted ? Collections.emptySortedSet() : pending.changedKeys(),
            "",
            replaces ? installed() : InstalledVersion.NONE);
    return new PackageRecord(
        ref,
        spec.image(),
        spec.containerSha(),
        next,
        StageState.IN_PROGRESS,
        0,
        interruptPending && !interrupted && !next.isUninstall(),
        sequence,
        unknownMembers,
        configDigest,
        left);
  }

  public PackageRecord with(StageState newState, int newRestarts) {
    return toBuilder().state(newState).restarts(newRestarts).build();
  }

  public PackageRecord withConfigDigest(String digest) {
    return toBuilder().configDigest(digest).build();
  }

  public PackageRecord withPending(PendingWork work) {
    return toBuilder().pending(work).build();
  }

  public PackageRecord withInterruptPending(boolean owed) {
    return toBuilder().interruptPending(owed).build();
  }

  public PackageRecord inSequence(int number) {
    return toBuilder().sequence(number).build();
  }

  /// Records that the stage runs with the spec's config, and marks the interrupts of the changed
  /// config keys as pending.
  ///
  /// @param alsoChanged changed config keys that this record does not list
  public PackageRecord withConfigOf(PackageSpec spec, Collection<String> alsoChanged) {
    return withConfigDigest(spec.checksum().digest())
        .withPending(pending.withChangedKeys(owedKeys(spec, alsoChanged)));
  }

  /// Records that it is unknown whether the stage ran with the old or the new config. This makes
  /// `config` run again.
  public PackageRecord withUncertainConfig(PackageSpec spec) {
    return withConfigOf(spec, List.of()).withConfigDigest(ConfigChecksum.uncertain(configDigest));
  }

  /// The changed config keys whose interrupts are pending, or will be once the node has the spec's
  /// config.
  ///
  /// @param alsoChanged changed config keys that this record does not list
  public SortedSet<String> owedKeys(PackageSpec spec, Collection<String> alsoChanged) {
    if (alsoChanged.isEmpty() && !spec.checksum().differsFrom(configDigest)) {
      return pending.changedKeys();
    }
    SortedSet<String> keys = spec.checksum().changedSince(configDigest);
    keys.addAll(alsoChanged);
    keys.addAll(pending.changedKeys());
    return spec.interrupting(keys);
  }

  /// The changed config keys that `next` inherits when it replaces this record. In a rollback, they
  /// include a [ConfigKeyPattern#ofVersion] key for each version that is removed.
  public SortedSet<String> keysOwedBy(PackageSpec next) {
    SortedSet<String> keys =
        next.interrupting(
            List.of(
                ConfigKeyPattern.ofVersion(ref.version()),
                ConfigKeyPattern.ofVersion(installed().version())));
    keys.addAll(pending.changedKeys());
    return keys;
  }

  /// Whether the `config` stage has run, or is running, with data that differs from the spec's.
  public boolean configOutdated(PackageSpec spec) {
    return !stage.before(Stage.CONFIG) && spec.checksum().differsFrom(configDigest);
  }

  /// Whether this version's `apply` or `upgrade`, or the `config` in its place, has yet to succeed.
  public boolean installing() {
    return (stage == Stage.APPLY || stage == Stage.UPGRADE || pending.firstStage())
        && state != StageState.COMPLETE;
  }

  /// The version whose `apply` or `upgrade` last succeeded on the host. During an uninstall, it is
  /// instead the earlier version, if any, that must be uninstalled next.
  public InstalledVersion installed() {
    return installing() || inUninstallCycle() ? pending.replaces() : version();
  }

  public InstalledVersion version() {
    return new InstalledVersion(ref.version(), image, containerSha);
  }

  /// Whether the record has none of the fields that [#published] removes.
  public boolean publishable() {
    return sequence == 0
        && configDigest.isEmpty()
        && unknownMembers.isEmpty()
        && pending.equals(PendingWork.NONE);
  }

  /// A copy for `status.nodeState`, without the fields that are stored only on the node.
  public PackageRecord published() {
    return publishable()
        ? this
        : new PackageRecord(
            ref,
            image,
            containerSha,
            stage,
            state,
            restarts,
            interruptPending,
            0,
            Collections.emptySortedMap());
  }

  public boolean at(Stage wanted, StageState wantedState) {
    return stage == wanted && state == wantedState;
  }

  /// Whether the record is unfinished at this stage, so that the stage's Job may still change it.
  public boolean openAt(Stage wanted) {
    return stage == wanted && state.open();
  }

  /// Whether the stage is `uninstall` or `uninstall-interrupt`.
  public boolean inUninstallCycle() {
    return stage.isUninstall();
  }

  public PackageRecordBuilder toBuilder() {
    return PackageRecordBuilder.builder(this);
  }
}
