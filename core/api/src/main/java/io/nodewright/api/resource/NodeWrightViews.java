package io.nodewright.api.resource;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.internal.SafeguardFields;
import io.nodewright.api.v1alpha1.DeploymentPolicyOptions;
import io.nodewright.api.v1alpha1.DrainConfig;
import io.nodewright.api.v1alpha1.InterruptionBudget;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.NodeWrightSpec;
import io.nodewright.api.v1alpha1.NodeWrightSpecBuilder;
import io.nodewright.api.value.Times;
import io.nodewright.api.value.Tolerations;
import io.nodewright.engine.drain.DrainSettings;
import io.nodewright.engine.ordering.Sequencing;
import io.nodewright.engine.revision.Rollback;
import io.nodewright.engine.rollout.Budget;
import io.nodewright.engine.rollout.ResetOnCompletion;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Converts NodeWrights to the engine's view.
public final class NodeWrightViews {

  /// Negative means that each pod's own termination grace period applies.
  private static final Duration POD_GRACE_PERIOD = Duration.ofSeconds(-1);

  private static final int DEFAULT_PRIORITY = 200;

  private static final NodeWrightSpec EMPTY_SPEC = NodeWrightSpecBuilder.builder().build();

  private NodeWrightViews() {}

  /// Builds the view, with defaults applied. A field that cannot be decoded takes its default, and
  /// is listed in the view's `specProblems`.
  public static NodeWrightView of(NodeWright stored) {
    SpecProblems problems = new SpecProblems();
    NodeWrightSpec spec = stored.getSpec();
    var decoded = read(spec == null ? EMPTY_SPEC : spec, problems);
    Optional<String> missing = SafeguardFields.NODEWRIGHT.problem(stored.getMetadata(), spec);
    return of(stored, decoded, Stream.concat(missing.stream(), problems.found().stream()).toList());
  }

  /// Builds the view of `stored`. If `stored` and `other` share the same spec instance, reuses the
  /// spec already parsed in `seen`.
  ///
  /// @param other another version of the same NodeWright
  /// @param seen the view of `other`
  @SuppressWarnings("ReferenceEquality") // comparing specs would cost as much as parsing
  public static NodeWrightView of(NodeWright stored, NodeWright other, NodeWrightView seen) {
    return stored.getSpec() == other.getSpec()
            && SafeguardFields.annotation(stored.getMetadata())
                .equals(SafeguardFields.annotation(other.getMetadata()))
        ? of(stored, seen.spec(), seen.specProblems())
        : of(stored);
  }

  private static NodeWrightView of(
      NodeWright stored,
      io.nodewright.engine.snapshot.NodeWrightSpec spec,
      List<String> specProblems) {
    ObjectMeta meta = stored.getMetadata();
    Map<String, String> annotations = NullDefaults.map(meta.getAnnotations());
    return new NodeWrightView(
        meta.getName(),
        NullDefaults.text(meta.getUid()),
        NullDefaults.text(meta.getResourceVersion()),
        meta.getGeneration() == null ? 0 : meta.getGeneration(),
        Times.parse(meta.getCreationTimestamp()).orElse(Instant.EPOCH),
        Keys.TRUE.equals(annotations.get(Keys.PAUSE)),
        Keys.TRUE.equals(annotations.get(Keys.DISABLE)),
        meta.getDeletionTimestamp() != null,
        NullDefaults.list(meta.getFinalizers()).contains(Keys.FINALIZER),
        NullDefaults.text(annotations.get(Keys.OPERATOR_VERSION)),
        spec,
        specProblems,
        Statuses.read(stored.getStatus()),
        StoppedCompartments.read(annotations.get(Keys.STOPPED_COMPARTMENTS)),
        meta.getDeletionTimestamp() != null
            && NullDefaults.list(meta.getFinalizers()).contains("foregroundDeletion"),
        RollbackAnnotations.read(annotations),
        Rollback.NONE,
        Keys.TRUE.equals(NullDefaults.map(meta.getLabels()).get(Keys.REBOOT_REQUEST)));
  }

  private static io.nodewright.engine.snapshot.NodeWrightSpec read(
      NodeWrightSpec stored, SpecProblems problems) {
    return new io.nodewright.engine.snapshot.NodeWrightSpec(
        problems.selector("spec.nodeSelectors", stored.nodeSelectors()),
        budget(stored.interruptionBudget(), problems),
        NullDefaults.text(stored.deploymentPolicy()),
        reset(stored.deploymentPolicyOptions()),
        NullDefaults.number(stored.priority(), DEFAULT_PRIORITY),
        sequencing(stored.sequencing(), problems),
        NullDefaults.flag(stored.serial(), false),
        problems.selector("spec.podNonInterruptLabels", stored.podNonInterruptLabels()),
        drain(stored.drainConfig(), problems),
        NullDefaults.list(stored.additionalTolerations()).stream().map(Tolerations::read).toList(),
        NullDefaults.flag(stored.runtimeRequired(), false),
        NullDefaults.flag(stored.autoTaintNewNodes(), false),
        NullDefaults.flag(stored.runtimeRequiredCordonAfter(), false),
        new PackageSpecs(problems).read(NullDefaults.map(stored.packages())),
        RolloutSpecs.read(stored, problems));
  }

  private static Budget budget(@Nullable InterruptionBudget stored, SpecProblems problems) {
    Integer percent = stored == null ? null : stored.percent();
    Integer count = stored == null ? null : stored.count();
    if (percent != null && count != null) {
      problems.add("spec.interruptionBudget", "both percent and count are set; remove one");
    }
    try {
      if (count != null) {
        return new Budget.Count(count);
      }
      return percent == null ? new Budget.Unset() : new Budget.Percent(percent);
    } catch (IllegalArgumentException e) {
      problems.add("spec.interruptionBudget", String.valueOf(e.getMessage()));
      return new Budget.Count(1);
    }
  }

  /// Even `deploymentPolicyOptions: {}` overrides the DeploymentPolicy, because
  /// `resetBatchStateOnCompletion` defaults to true.
  private static ResetOnCompletion reset(@Nullable DeploymentPolicyOptions stored) {
    if (stored == null) {
      return ResetOnCompletion.BY_POLICY;
    }
    return NullDefaults.flag(stored.resetBatchStateOnCompletion(), true)
        ? ResetOnCompletion.YES
        : ResetOnCompletion.NO;
  }

  private static Sequencing sequencing(@Nullable String word, SpecProblems problems) {
    return switch (NullDefaults.text(word)) {
      case "all" -> Sequencing.ALL;
      case "", "node" -> Sequencing.NODE;
      default -> {
        problems.add("spec.sequencing", "\"" + word + "\" is not valid; use node or all");
        yield Sequencing.NODE;
      }
    };
  }

  private static DrainSettings drain(@Nullable DrainConfig stored, SpecProblems problems) {
    if (stored == null) {
      return new DrainSettings(false, true, true, true, Duration.ZERO, POD_GRACE_PERIOD);
    }
    return new DrainSettings(
        NullDefaults.flag(stored.disableEviction(), false),
        NullDefaults.flag(stored.deleteEmptyDirData(), true),
        NullDefaults.flag(stored.force(), true),
        NullDefaults.flag(stored.ignoreDaemonSets(), true),
        problems.duration("spec.drainConfig.timeout", stored.timeout()).orElse(Duration.ZERO),
        problems
            .duration("spec.drainConfig.gracePeriod", stored.gracePeriod())
            .orElse(POD_GRACE_PERIOD),
        problems
            .duration("spec.drainConfig.volumeDetachTimeout", stored.volumeDetachTimeout())
            .orElse(DrainSettings.DEFAULTS.volumeDetachTimeout()));
  }
}
