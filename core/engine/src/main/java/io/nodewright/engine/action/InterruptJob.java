package io.nodewright.engine.action;

import io.nodewright.engine.lifecycle.Interrupt;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.ResourceId;
import io.nodewright.engine.names.ByName;
import io.nodewright.engine.rollout.Toleration;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/// The inputs for a Job that runs one interrupt on a node, for one or more packages.
///
/// @param key identifies the Job. Its package is `host`, and its stage is `interrupt` or
///   `uninstall-interrupt`.
/// @param interrupt the merged interrupt of all covered packages
/// @param covers the packages whose interrupt this Job performs, including `host`
/// @param host the main package among `covers` (not the machine); the Job uses its settings
/// @param nodeOrder the node's position in the rollout, passed as `SKYHOOK_NODE_ORDER`
/// @param allowance the restart limit; negative for no limit, as for a reboot
/// @param deadline the timeout of the whole Job; zero for none
/// @param resourceId the value of `SKYHOOK_RESOURCE_ID`; the agent runs an interrupt once per ID
/// @param pulledImages the digest of each image that a preflight has pulled to the node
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
    String resourceId,
    SortedMap<String, String> pulledImages) {

  /// Derives the resource ID from the NodeWright's generation and the package.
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
        ResourceId.ofPackage(key.nodeWright(), nodeWrightUid, generation, key.ref()),
        ByName.empty());
  }

  public InterruptJob {
    if (!key.stage().isInterrupt()) {
      throw new IllegalStateException("a package stage is no interrupt: " + key);
    }
    covers = Collections.unmodifiableSortedSet(new TreeSet<>(covers));
    additionalTolerations = List.copyOf(additionalTolerations);
    pulledImages = ByName.copyOf(pulledImages);
  }

  /// The units that are skipped if they do not exist: those of a `host` that is being undone.
  public List<String> optionalUnits() {
    return host.undo() != PackageSpec.Undo.NONE
            && host.interrupt() instanceof Interrupt.Of(_, var units)
        ? units
        : List.of();
  }

  /// A copy with these [#optionalUnits].
  public InterruptJob withOptionalUnits(List<String> units) {
    return units.equals(optionalUnits())
        ? this
        : toBuilder()
            .host(
                host.toBuilder()
                    .undo(PackageSpec.Undo.REPLACE)
                    .interrupt(new Interrupt.Of(Interrupt.Type.SERVICE, units))
                    .build())
            .build();
  }

  public InterruptJobBuilder toBuilder() {
    return InterruptJobBuilder.builder(this);
  }
}
