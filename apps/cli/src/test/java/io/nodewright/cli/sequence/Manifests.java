package io.nodewright.cli.sequence;

import io.nodewright.cli.sequence.TestPackageSpec.UninstallMode;
import java.time.OffsetTime;
import java.time.ZoneOffset;
import java.util.stream.Collectors;

/// Renders the NodeWright and MaintenancePolicy manifests of a [Sequence].
record Manifests(Sequence sequence) {
  static final String POOL = "pool";

  String nodeWright(TestPackageSpec spec) {
    return """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: NodeWright
        metadata: {name: %s}
        spec:
          nodeSelectors: {matchLabels: {%s: %s}}
          %s
          packages:
            %s:
              image: %s
              version: %s
              %s
              uninstall: {enabled: %s, apply: %s}
              configMap: {%s}
              configInterrupts:
                "%s*": {type: reboot}
                "%s*": {type: service, services: [%s]}
        """
        .formatted(
            sequence.name(),
            POOL,
            sequence.name(),
            sequence.budgeted()
                ? "interruptionBudget: {count: " + sequence.maxUnavailable() + "}"
                : "",
            TestPackage.NAME,
            TestPackage.IMAGE,
            spec.version(),
            interrupt(),
            spec.uninstall() != UninstallMode.DISABLED,
            spec.uninstalling(),
            spec.config().entrySet().stream()
                .map(entry -> entry.getKey() + ": " + entry.getValue())
                .collect(Collectors.joining(", ")),
            TestPackage.KERNEL_KEYS,
            TestPackage.SERVICE_KEYS,
            TestPackage.CONFIG_SERVICE);
  }

  String openPolicy() {
    return policy("0 * * * *");
  }

  String closedPolicy() {
    return policy("0 %d * * *".formatted(OffsetTime.now(ZoneOffset.UTC).plusHours(12).getHour()));
  }

  private String policy(String schedule) {
    return """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: MaintenancePolicy
        metadata: {name: %1$s}
        spec:
          nodeSelector: {matchLabels: {%2$s: %1$s}}
          maxUnavailable: %3$d
          windows: [{schedule: "%4$s", duration: 2h}]
        """
        .formatted(sequence.name(), POOL, sequence.maxUnavailable(), schedule);
  }

  private String interrupt() {
    return switch (sequence.interrupt()) {
      case NONE -> "";
      case RESTART -> "interrupt: {type: service, services: [" + TestPackage.PACKAGE_SERVICE + "]}";
      case REBOOT -> "interrupt: {type: reboot}";
    };
  }
}
