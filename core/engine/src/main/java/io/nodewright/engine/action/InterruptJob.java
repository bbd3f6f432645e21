package io.nodewright.engine.action;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.ResourceId;
import io.nodewright.engine.rollout.Toleration;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// An interrupt that a Job has to run on a node, for one or several packages.
///
/// @param key the host's package, stage `interrupt` or `uninstall-interrupt`, and the node
/// @param interrupt what runs, merged
/// @param covers packages that it satisfies, the host among them
/// @param nodeWrightUid UID of the owner
/// @param generation of the NodeWright
/// @param host the hosting package as wanted
/// @param nodeOrder value of `SKYHOOK_NODE_ORDER`
/// @param allowance restarts that it may spend; negative for none, as a reboot has
/// @param deadline bound of the whole Job; zero for none
/// @param additionalTolerations of the NodeWright, in spec order
/// @param resourceId value of `SKYHOOK_RESOURCE_ID`, under which a host runs it once
@RecordBuilder
@RecordBuilder.Options(enableWither = false, interpretNotNulls = true, defaultNotNull = true)
public record InterruptJob(
    JobKey key,
    Interrupt.Of interrupt,
    SortedSet<PackageRef> covers,
    String nodeWrightUid,
    long generation,
    PackageSpec host,
    int nodeOrder,
    int allowance,
    Duration deadline,
    List<Toleration> additionalTolerations,
    String resourceId) {

  /// An interrupt that is identified by its generation alone.
  public InterruptJob(
      JobKey key,
      Interrupt.Of interrupt,
      SortedSet<PackageRef> covers,
      String nodeWrightUid,
      long generation,
      PackageSpec host,
      int nodeOrder,
      int allowance,
      Duration deadline,
      List<Toleration> additionalTolerations) {
    this(
        key,
        interrupt,
        covers,
        nodeWrightUid,
        generation,
        host,
        nodeOrder,
        allowance,
        deadline,
        additionalTolerations,
        ResourceId.ofPackage(key.nodeWright(), nodeWrightUid, generation, key.ref()));
  }

  /// Copies the collections.
  public InterruptJob {
    if (!key.stage().isInterrupt()) {
      throw new IllegalStateException("a package stage is no interrupt: " + key);
    }
    covers = Collections.unmodifiableSortedSet(new TreeSet<>(covers));
    additionalTolerations = List.copyOf(additionalTolerations);
  }

  public InterruptJobBuilder toBuilder() {
    return InterruptJobBuilder.builder(this);
  }
}
