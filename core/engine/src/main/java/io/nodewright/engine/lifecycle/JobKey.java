package io.nodewright.engine.lifecycle;

/// Identifies a Job by the work that it does. The Job's name is derived from it.
///
/// @param ref for an interrupt Job, the package that it was created for
/// @param stage has no meaning for an inspection
/// @param node the node's full name
public record JobKey(
    String nodeWright, PackageRef ref, Stage stage, String node, Inspection inspection) {

  /// The key of a stage or an interrupt.
  public JobKey(String nodeWright, PackageRef ref, Stage stage, String node) {
    this(nodeWright, ref, stage, node, Inspection.NONE);
  }

  public static JobKey of(String nodeWright, PackageRef ref, Inspection inspection, String node) {
    return new JobKey(nodeWright, ref, Stage.CONFIG, node, inspection);
  }

  public boolean inspects() {
    return inspection != Inspection.NONE;
  }

  /// The name of the stage or inspection.
  public String word() {
    return inspects() ? inspection.word() : stage.word();
  }

  /// The state in which a package starts this Job's stage. As in upstream, the other packages of a
  /// shared `interrupt` are `skipped` unless it fails.
  public StageState initialState(PackageRef covered) {
    return stage == Stage.INTERRUPT && !covered.equals(ref)
        ? StageState.SKIPPED
        : StageState.IN_PROGRESS;
  }
}
