package io.nodewright.engine.drain;

import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.rollout.Toleration;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The fields of a pod that a drain depends on.
///
/// @param finished whether its phase is `Succeeded` or `Failed`
/// @param mirror whether it mirrors a static pod: it has the annotation
///   `kubernetes.io/config.mirror`
/// @param staysOnCordoned whether it tolerates the cordon's taint; see [#tolerateCordon]
/// @param ofPackage whether it is a package pod, judging by its namespace and labels
/// @param emptyDir whether it has an `emptyDir` volume
/// @param controllerUid empty if it has no controller
/// @param disruptionAllowed whether its latest dry-run eviction succeeded
/// @param claims the PersistentVolumeClaims that it mounts, as `namespace/name`
/// @param placement [OperatorPodPlacement#NONE] unless it is a replica of the operator
@RecordBuilder
@RecordBuilder.Options(enableWither = false, interpretNotNulls = true, defaultNotNull = true)
public record PodView(
    PodRef ref,
    String node,
    SortedMap<String, String> labels,
    boolean finished,
    boolean mirror,
    boolean staysOnCordoned,
    boolean ofPackage,
    Controller controller,
    boolean terminating,
    boolean emptyDir,
    String controllerUid,
    boolean disruptionAllowed,
    Termination termination,
    List<String> claims,
    OperatorPodPlacement placement) {

  /// A pod without PersistentVolumeClaims.
  public PodView(
      PodRef ref,
      String node,
      SortedMap<String, String> labels,
      boolean finished,
      boolean mirror,
      boolean staysOnCordoned,
      boolean ofPackage,
      Controller controller,
      boolean terminating,
      boolean emptyDir,
      String controllerUid,
      boolean disruptionAllowed,
      Termination termination) {
    this(
        ref,
        node,
        labels,
        finished,
        mirror,
        staysOnCordoned,
        ofPackage,
        controller,
        terminating,
        emptyDir,
        controllerUid,
        disruptionAllowed,
        termination,
        List.of(),
        OperatorPodPlacement.NONE);
  }

  /// Whether a pod is down or going down, and its place in the order of shutdown.
  ///
  /// @param due `metadata.deletionTimestamp`, the end of the grace period
  /// @param critical whether it has one of the two system priority classes
  /// @param unreadyMirror whether it is a mirror pod that is not Ready. The readiness of other pods
  ///   is left out, because each change would cause a reconcile.
  public record Termination(
      Instant due, List<String> finalizers, boolean critical, boolean unreadyMirror) {
    /// The deletion of a pod that is Ready, or is no mirror pod.
    public Termination(Instant due, List<String> finalizers, boolean critical) {
      this(due, finalizers, critical, false);
    }

    /// The deletion of an ordinary pod.
    public Termination(Instant due, List<String> finalizers) {
      this(due, finalizers, false);
    }

    /// No deletion has been observed.
    public static final Termination NONE = new Termination(Instant.MAX, List.of());

    /// When the pod counts as stuck: a minute after its grace period.
    public Instant stuckAt() {
      return due.equals(Instant.MAX) ? due : due.plusSeconds(60);
    }
  }

  /// A pod without a controller UID, a successful dry-run eviction or a deletion time.
  public PodView(
      PodRef ref,
      String node,
      SortedMap<String, String> labels,
      boolean finished,
      boolean mirror,
      boolean staysOnCordoned,
      boolean ofPackage,
      Controller controller,
      boolean terminating,
      boolean emptyDir) {
    this(
        ref,
        node,
        labels,
        finished,
        mirror,
        staysOnCordoned,
        ofPackage,
        controller,
        terminating,
        emptyDir,
        "",
        false,
        Termination.NONE);
  }

  private static final Taint CORDON =
      new Taint("node.kubernetes.io/unschedulable", "", "NoSchedule");

  public PodView {
    labels =
        labels.isEmpty()
            ? Collections.emptySortedMap()
            : Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    claims = List.copyOf(claims);
  }

  public enum Controller {
    /// A bare pod, which nothing will recreate.
    NONE,
    DAEMON_SET,
    OTHER
  }

  /// Whether these tolerations match the taint `node.kubernetes.io/unschedulable`.
  public static boolean tolerateCordon(List<Toleration> tolerations) {
    return tolerations.stream().anyMatch(toleration -> toleration.tolerates(CORDON));
  }

  /// A copy marked as terminating, for an accepted eviction that the watch has not shown yet.
  public PodView asTerminating() {
    return toBuilder().terminating(true).build();
  }

  /// A copy that records a successful dry-run eviction.
  public PodView withDisruptionAllowed() {
    return toBuilder().disruptionAllowed(true).build();
  }

  /// Whether it is an unfinished workload, rather than a static, DaemonSet or package pod.
  public boolean workload() {
    return !finished && !mirror && !ofPackage && controller != Controller.DAEMON_SET;
  }

  /// Whether this is a workload pod that a drain leaves running only because it tolerates cordons.
  public boolean tolerantWorkload() {
    return workload() && staysOnCordoned && !terminating;
  }

  /// Whether this is such a pod that is shutting down.
  public boolean tolerantAndTerminating() {
    return workload() && staysOnCordoned && !termination.due().equals(Instant.MAX);
  }

  /// Whether a drain removes it after the ordinary pods. The operator's own pod does not wait,
  /// because the drain gives it only two minutes from the start.
  public boolean drainedLast() {
    return termination.critical() && !ofOperator();
  }

  public boolean ofOperator() {
    return !placement.terms().isEmpty();
  }

  public PodViewBuilder toBuilder() {
    return PodViewBuilder.builder(this);
  }
}
