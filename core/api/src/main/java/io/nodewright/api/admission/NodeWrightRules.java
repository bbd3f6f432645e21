package io.nodewright.api.admission;

import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// Validates NodeWrights. Some rules repeat the CRD schema, because the installed CRD may be older
/// than the webhook.
public final class NodeWrightRules {

  /// The rules for any spec, in reporting order. Parse errors come first.
  private static final List<NodeWrightRule> SPEC_RULES =
      List.of(
          new DecodingRule(),
          BudgetRules::notBoth,
          DurationRules::drainTimeout,
          DurationRules::drainGrace,
          BudgetRules::notWithAPolicy,
          SelectorRules::ofPods,
          SelectorRules::ofNodes,
          PackageNameRules::notRepeated,
          PackageNameRules::legal,
          ConfigInterruptRules::keysExist,
          ConfigInterruptRules::globsMatch,
          ImageRules::noDigest,
          ImageRules::noTag,
          PackageRules::versions,
          ResourceRules::allOrNone,
          ResourceRules::limitsCoverRequests,
          ResourceRules::positive,
          PackageRules::uninstalls,
          DurationRules::stageTimeouts,
          PackageRules::dependencyVersions,
          new DependencyRules(),
          DurationRules::gracePeriods,
          NameRules::policyExists,
          NameRules::fitsIntoKeys,
          new ConfigSizeRule(),
          LibraryRules::violations);

  /// The rules that require an uninstall before a package is removed or downgraded. A rollback is
  /// exempt from them, because it runs the uninstalls itself.
  private static final List<NodeWrightRule> UPDATE_RULES =
      List.of(new RemovalRule(), new DowngradeRules());

  private NodeWrightRules() {}

  public static Review onCreate(NodeWright created, Surroundings context) {
    return review(new NodeWrightWrite(null, created, context));
  }

  /// Validates an update. An object that is being deleted is always accepted, so that its finalizer
  /// can be removed. A metadata-only change is accepted too, so that an invalid stored object can
  /// still be paused.
  ///
  /// @param stored the object before the update, including its status
  public static Review onUpdate(NodeWright stored, NodeWright updated, Surroundings context) {
    return updated.getMetadata().getDeletionTimestamp() == null
        ? review(new NodeWrightWrite(stored, updated, context))
        : Review.ACCEPTED;
  }

  /// A deletion is always accepted. The warnings say what it leaves on the hosts.
  public static Review onDelete(NodeWrightView stored, RecordedPackages recorded) {
    Collection<PackageSpec> packages = stored.spec().packages().values();
    List<Warning> warnings = new ArrayList<>();
    packages.forEach(
        each -> NodeWrightWarnings.staysOnHosts(each, recorded).ifPresent(warnings::add));
    if ((stored.paused() || stored.disabled() || !stored.specProblems().isEmpty())
        && packages.stream()
            .anyMatch(
                each -> each.uninstallEnabled() && !recorded.nodesWith(each.name()).isEmpty())) {
      warnings.add(
          new Warning(
              "W21",
              "its uninstall does not run while it is paused, disabled or invalid; see kubectl nodewright explain "
                  + stored.name()));
    }
    return new Review("", List.of(), warnings);
  }

  private static String prefix(NodeWrightWrite write) {
    return "validating NodeWright \"%s\": ".formatted(write.name());
  }

  private static Review review(NodeWrightWrite write) {
    List<Violation> violations =
        write.specUnchanged()
            ? List.of()
            : Stream.concat(
                    SPEC_RULES.stream(), write.rollsBack() ? Stream.empty() : UPDATE_RULES.stream())
                .flatMap(rule -> rule.violations(write).stream())
                .toList();
    return new Review(
        prefix(write),
        violations,
        Stream.concat(
                NodeWrightWarnings.of(write).stream(),
                PauseDisableWarnings.of(write.metadata()).stream())
            .toList());
  }
}
