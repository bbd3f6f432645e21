package io.nodewright.api.admission;

import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.internal.SafeguardFields;
import io.nodewright.api.v1alpha1.DrainConfig;
import io.nodewright.api.v1alpha1.InterruptionBudget;
import io.nodewright.api.v1alpha1.NodeWrightSpec;
import io.nodewright.api.v1alpha1.PackageDefinition;
import io.nodewright.api.v1alpha1.UninstallSettings;
import io.nodewright.api.value.Durations;
import io.nodewright.api.value.Selectors;
import io.nodewright.engine.labels.NodeLabels;
import io.nodewright.engine.lifecycle.PackageRef;
import io.nodewright.engine.lifecycle.PackageSpec;
import io.nodewright.engine.lifecycle.Version;
import io.nodewright.engine.revision.PackageEdits;
import io.nodewright.library.HostConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Admission warnings for valid NodeWright specs that may not do what their author expects.
final class NodeWrightWarnings {

  private static final Pattern CONFIG_KEY = Pattern.compile("[-._a-zA-Z0-9]{1,253}");

  private final NodeWrightWrite write;
  private final List<Warning> found = new ArrayList<>();

  private NodeWrightWarnings(NodeWrightWrite write) {
    this.write = write;
  }

  static List<Warning> of(NodeWrightWrite write) {
    NodeWrightWarnings warnings = new NodeWrightWarnings(write);
    warnings.eachPackage(warnings::cancelled);
    warnings.eachPackage(warnings::uninstallFirst);
    warnings.eachPackage(warnings::heldUpgrade);
    warnings.eachPackage(warnings::configKeys);
    warnings.eachPackage(warnings::buildMetadata);
    warnings.missingPolicy();
    warnings.withoutRuntimeRequired();
    warnings.eachPackage(warnings::lateInterrupt);
    warnings.zeroBudget();
    warnings.drainConfig();
    warnings.statusSelector();
    warnings.rollbackTo();
    SafeguardFields.NODEWRIGHT
        .problem(write.metadata(), write.spec())
        .ifPresent(
            text ->
                warnings.found.add(
                    new Warning(
                        "W20",
                        "the NodeWright is held: " + text,
                        "metadata.annotations." + Keys.SAFEGUARDS)));
    warnings.eachPackage(warnings::library);
    write.packagesAfter().values().forEach(warnings::untestedEdit);
    write.packagesAfter().values().forEach(warnings::sysctls);
    write.packagesBefore().values().stream()
        .filter(each -> !write.packages().containsKey(each.name()) && !write.rollsBack())
        .forEach(
            each -> staysOnHosts(each, write.context().recorded()).ifPresent(warnings.found::add));
    return warnings.found;
  }

  /// The warning for a package that leaves the cluster without an uninstall.
  static Optional<Warning> staysOnHosts(PackageSpec spec, RecordedPackages recorded) {
    List<String> nodes = recorded.nodesWith(spec.name());
    return spec.uninstallEnabled() || nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Warning(
                "W19",
                "package \"%s\": its changes stay on the hosts; only a package that has uninstall.enabled is uninstalled (nodes: %s)"
                    .formatted(spec.name(), NodeNameSummary.of(nodes))));
  }

  private interface PackageCheck {
    void of(String name, PackageDefinition now, @Nullable PackageDefinition before);
  }

  private void eachPackage(PackageCheck check) {
    write.packages().forEach((name, now) -> check.of(name, now, write.storedPackages().get(name)));
  }

  private void cancelled(String name, PackageDefinition now, @Nullable PackageDefinition before) {
    if (uninstallRequested(before) && !uninstallRequested(now)) {
      add(
          "W1",
          name,
          "uninstall",
          "uninstall cancelled; the package will be reinstalled on nodes where the"
              + " uninstall had started");
    }
  }

  private void uninstallFirst(
      String name, PackageDefinition now, @Nullable PackageDefinition before) {
    if (uninstallRequested(now)
        && !uninstallRequested(before)
        && write.context().recorded().nodesWith(name).isEmpty()) {
      add(
          "W2",
          name,
          "uninstall.apply",
          "uninstall.apply is true before any install; it will never be installed");
    }
  }

  private void heldUpgrade(String name, PackageDefinition now, @Nullable PackageDefinition before) {
    if (before != null
        && apply(now)
        && Version.lower(NullDefaults.text(before.version()), NullDefaults.text(now.version()))) {
      add(
          "W3",
          name,
          "version",
          "version changed while uninstall.apply is true; %s is not installed until it is false"
              .formatted(now.version()));
    }
  }

  private void configKeys(String name, PackageDefinition now, @Nullable PackageDefinition before) {
    for (String key : new TreeSet<>(NullDefaults.map(now.configMap()).keySet())) {
      if (!CONFIG_KEY.matcher(key).matches() || key.equals(".") || key.equals("..")) {
        add(
            "W4",
            name,
            "configMap." + key,
            "configMap key \"%s\" is not a valid ConfigMap key".formatted(key));
      }
    }
  }

  private void buildMetadata(
      String name, PackageDefinition now, @Nullable PackageDefinition before) {
    if (NullDefaults.text(now.version()).contains("+")) {
      add(
          "W5",
          name,
          "version",
          "version %s has build metadata, which is not allowed in an image tag"
              .formatted(now.version()));
    }
  }

  private void missingPolicy() {
    String policy = NullDefaults.text(write.spec().deploymentPolicy());
    if (!write.creates()
        && !policy.isEmpty()
        && policy.equals(write.specBefore().deploymentPolicy())
        && write.context().policies().apply(policy) == PolicyPresence.MISSING) {
      found.add(
          new Warning(
              "W6",
              "deploymentPolicy \"%s\" not found; the rollout is blocked until it exists"
                  .formatted(policy),
              "spec.deploymentPolicy"));
    }
  }

  private void zeroBudget() {
    InterruptionBudget budget = write.spec().interruptionBudget();
    if (budget != null && Objects.equals(budget.percent(), 0)) {
      found.add(
          new Warning(
              "W10",
              "interruptionBudget.percent: 0 still allows one node at a time; use count: 0 to allow none",
              "spec.interruptionBudget.percent"));
    }
    if (budget != null && Objects.equals(budget.count(), 0)) {
      found.add(
          new Warning(
              "W10",
              "interruptionBudget.count: 0 admits no node; nothing is installed or uninstalled until it is raised",
              "spec.interruptionBudget.count"));
    }
  }

  private void drainConfig() {
    DrainConfig drain = write.spec().drainConfig();
    if (drain != null
        && Durations.parse(NullDefaults.text(drain.gracePeriod()))
            .filter(Duration::isZero)
            .isPresent()) {
      found.add(
          new Warning(
              "W16",
              "drainConfig.gracePeriod: 0s deletes pods by force, so stages start while their containers still run; use 1s or more, or omit it to use each pod's own",
              "spec.drainConfig.gracePeriod"));
    }
    if (drain != null && !NullDefaults.flag(drain.ignoreDaemonSets(), true)) {
      found.add(
          new Warning(
              "W17",
              "drainConfig.ignoreDaemonSets: false evicts nothing, because the DaemonSet controller lets all its pods tolerate the cordon",
              "spec.drainConfig.ignoreDaemonSets"));
    }
  }

  private void statusSelector() {
    if (Selectors.parse(write.spec().nodeSelectors())
        .filter(NodeLabels::selectsByStatus)
        .isPresent()) {
      found.add(
          new Warning(
              "W11",
              "nodeSelectors: the label %s does not reflect a NodeWright that selects by it; use priority to run after other NodeWrights"
                  .formatted(Keys.NODE_STATUS),
              "spec.nodeSelectors"));
    }
  }

  private void rollbackTo() {
    if (!write.newRollbackTo().isEmpty() && !write.newRollbackTo().equals(write.revisionId())) {
      found.add(
          new Warning(
              "W12",
              "the annotation %s has no effect unless it is the ID of spec.packages, \"%s\""
                  .formatted(Keys.ROLLBACK_TO, write.revisionId()),
              "metadata.annotations." + Keys.ROLLBACK_TO));
    }
  }

  private void withoutRuntimeRequired() {
    NodeWrightSpec spec = write.spec();
    if (!NullDefaults.flag(spec.runtimeRequired(), false)) {
      if (NullDefaults.flag(spec.autoTaintNewNodes(), false)) {
        found.add(
            new Warning(
                "W7",
                "autoTaintNewNodes has no effect unless runtimeRequired is true",
                "spec.autoTaintNewNodes"));
      }
      if (NullDefaults.flag(spec.runtimeRequiredCordonAfter(), false)) {
        found.add(
            new Warning(
                "W7",
                "runtimeRequiredCordonAfter has no effect unless runtimeRequired is true",
                "spec.runtimeRequiredCordonAfter"));
      }
    }
  }

  private void lateInterrupt(
      String name, PackageDefinition now, @Nullable PackageDefinition before) {
    if (before == null || before.interrupt() != null || now.interrupt() == null) {
      return;
    }
    String version = NullDefaults.text(now.version());
    // After a rollback, nodes keep the record of a version that they no longer run.
    if (version.equals(before.version())
        && !version.isBlank()
        && !name.contains("|")
        && !write.context().recorded().nodesComplete(new PackageRef(name, version)).isEmpty()) {
      add(
          "W9",
          name,
          "interrupt",
          "the interrupt does not run on nodes where the package is complete; to run it there: package rerun --stage interrupt");
    }
  }

  private void untestedEdit(PackageSpec now) {
    PackageSpec before = write.packagesBefore().get(now.name());
    if (before != null
        && PackageEdits.runsNothing(before, now)
        && !(before.env().equals(now.env()) && before.pulledImage().equals(now.pulledImage()))
        && write.hasSafeguard()
        && !write.rollsBack()
        && !write.context().recorded().nodesComplete(now.ref()).isEmpty()) {
      add(
          "W15",
          now.name(),
          before.env().equals(now.env()) ? "image" : "env",
          "an edit to env or the image runs nothing on nodes where the package is complete, so they do not test it; change version or configMap too");
    }
  }

  private void library(String name, PackageDefinition now, @Nullable PackageDefinition before) {
    LibraryRules.missingInterrupts(now)
        .forEach((key, text) -> add("W13", name, "configMap." + key, text));
    LibraryRules.unusedKeys(now).forEach((key, text) -> add("W14", name, "configMap." + key, text));
    if (!uninstallRequested(now)) {
      LibraryRules.outdated(now).ifPresent(text -> add("W18", name, "version", text));
    }
  }

  private void sysctls(PackageSpec now) {
    if (now.image().equals(HostConfig.IMAGE)) {
      new HostConfig(now.configMap())
          .doubtfulSysctls()
          .forEach(text -> add("W22", now.name(), "configMap.sysctl.conf", text));
    }
  }

  private void add(String rule, String name, String field, String what) {
    found.add(
        new Warning(
            rule,
            "package \"%s\": %s".formatted(name, what),
            "spec.packages." + name + "." + field));
  }

  /// Whether `uninstall.enabled` and `uninstall.apply` are both true.
  private static boolean uninstallRequested(@Nullable PackageDefinition stored) {
    UninstallSettings uninstall = stored == null ? null : stored.uninstall();
    return uninstall != null
        && NullDefaults.flag(uninstall.enabled(), false)
        && NullDefaults.flag(uninstall.apply(), false);
  }

  private static boolean apply(PackageDefinition stored) {
    UninstallSettings uninstall = stored.uninstall();
    return uninstall != null && NullDefaults.flag(uninstall.apply(), false);
  }
}
