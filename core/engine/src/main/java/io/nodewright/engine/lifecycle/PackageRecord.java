package io.nodewright.engine.lifecycle;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/// What a node records of one package: one member of the annotation `nodeState_<nw>`.
///
/// @param ref name and version
/// @param image the bare image of the spec, without tag or digest
/// @param containerSha the pinned digest of the recorded run; empty when none is pinned
/// @param stage the current stage
/// @param state how far that stage is
/// @param restarts failed attempts of the current stage, 0 or more
/// @param interruptPending whether the package's own interrupt is still owed on this node
/// @param sequence among the records of one package, the highest is current and the rest are
///   history
/// @param unknownMembers members that something newer wrote, as JSON text by name; kept untouched
/// @param configDigest the [ConfigChecksum#digest] that `apply`, `upgrade` or `config` last started
///   with; empty if unknown
/// @param pending what else the run owes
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

  /// Copies the unknown members.
  public PackageRecord {
    unknownMembers =
        unknownMembers.isEmpty()
            ? Collections.emptySortedMap()
            : Collections.unmodifiableSortedMap(new TreeMap<>(unknownMembers));
  }

  /// A record of a stage that starts now, for the package as the spec has it.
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

  /// This record at the start of another stage, with the spec's image.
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

  /// This record with another state of the same stage.
  public PackageRecord with(StageState newState, int newRestarts) {
    return toBuilder().state(newState).restarts(newRestarts).build();
  }

  /// This record with another config digest.
  public PackageRecord withConfigDigest(String digest) {
    return toBuilder().configDigest(digest).build();
  }

  /// This record with other pending work.
  public PackageRecord withPending(PendingWork work) {
    return toBuilder().pending(work).build();
  }

  /// This record, owing the package's own interrupt or not.
  public PackageRecord withInterruptPending(boolean owed) {
    return toBuilder().interruptPending(owed).build();
  }

  /// This record with another sequence number.
  public PackageRecord inSequence(int place) {
    return toBuilder().sequence(place).build();
  }

  /// This record once the host has been given the spec's config: it owes the interrupts of the keys
  /// that changed.
  ///
  /// @param alsoChanged keys that changed beyond what this record shows
  public PackageRecord withConfigOf(PackageSpec spec, Collection<String> alsoChanged) {
    return withConfigDigest(spec.checksum().digest())
        .withPending(pending.withChangedKeys(owedKeys(spec, alsoChanged)));
  }

  /// This record if its stage may have run with either the recorded config or the spec's.
  public PackageRecord withUncertainConfig(PackageSpec spec) {
    return withConfigOf(spec, List.of()).withConfigDigest(ConfigChecksum.uncertain(configDigest));
  }

  /// The keys whose interrupts the node owes, or will owe once it has the spec's config.
  ///
  /// @param alsoChanged keys that changed beyond what this record shows
  public SortedSet<String> owedKeys(PackageSpec spec, Collection<String> alsoChanged) {
    if (alsoChanged.isEmpty() && !spec.checksum().differsFrom(configDigest)) {
      return pending.changedKeys();
    }
    SortedSet<String> keys = spec.checksum().changedSince(configDigest);
    keys.addAll(alsoChanged);
    keys.addAll(pending.changedKeys());
    return spec.interrupting(keys);
  }

  /// Whether `config` has started with other data than the spec's.
  public boolean configOutdated(PackageSpec spec) {
    return !stage.before(Stage.CONFIG) && spec.checksum().differsFrom(configDigest);
  }

  /// Whether this version's `apply` or `upgrade` has yet to succeed.
  public boolean installing() {
    return (stage == Stage.APPLY || stage == Stage.UPGRADE) && state != StageState.COMPLETE;
  }

  /// The last version to be installed. During an uninstall, the version to remove after this one.
  public InstalledVersion installed() {
    return installing() || inUninstallCycle() ? pending.replaces() : version();
  }

  /// The version and image of this record.
  public InstalledVersion version() {
    return new InstalledVersion(ref.version(), image, containerSha);
  }

  /// Whether it has nothing that only the node keeps.
  public boolean publishable() {
    return sequence == 0
        && configDigest.isEmpty()
        && unknownMembers.isEmpty()
        && pending.equals(PendingWork.NONE);
  }

  /// This record as it is copied to a status: without what only the node keeps.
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

  /// Whether the record stands at `(stage, state)`.
  public boolean at(Stage wanted, StageState wantedState) {
    return stage == wanted && state == wantedState;
  }

  /// Whether a Job of `wanted` may still change this record.
  public boolean openAt(Stage wanted) {
    return stage == wanted && state.open();
  }

  /// Whether the package is in the uninstall cycle.
  public boolean inUninstallCycle() {
    return stage.isUninstall();
  }

  public PackageRecordBuilder toBuilder() {
    return PackageRecordBuilder.builder(this);
  }
}
