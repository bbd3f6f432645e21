package io.nodewright.cli.docs;

import static io.nodewright.cli.docs.Markdown.code;
import static java.util.Objects.requireNonNull;

import io.nodewright.operator.settings.InvalidSettingsException;
import io.nodewright.operator.settings.OperatorSettings;
import java.util.Map;

/// Renders the operator's environment variables. Names and defaults come from its own parser, and
/// descriptions from the matching Helm value.
final class SettingsReference {
  private static final String ENV = "controllerManager.manager.env.";

  /// Helm values that are not named after their variable.
  private static final Map<String, String> HELM_KEYS =
      Map.of(
          "NOTIFICATIONS_CLUSTER_NAME",
          "clusterName",
          "PACKAGE_SERVICE_ACCOUNT",
          "packagePods.serviceAccount.name",
          "ENABLE_WEBHOOKS",
          "webhook.enable",
          "IMAGE_PULL_SECRET",
          "imagePullSecret",
          "KUBERNETES_CLUSTER_DOMAIN",
          "kubernetesClusterDomain",
          "LEGACY_ENABLED",
          "legacy.enabled",
          "WEBHOOK_SECRET_NAME",
          "webhook.secretName",
          "WEBHOOK_SERVICE_NAME",
          "webhook.serviceName");

  /// Variables without a Helm value of their own.
  private static final Map<String, String> DESCRIPTIONS =
      Map.of(
          "AGENT_IMAGE",
          "Agent image. The chart builds it from `controllerManager.manager.agent`.",
          "ALERTMANAGER_CREDENTIALS_DIR",
          "Where the chart mounts `env.alertmanagerSecret`.",
          "DEFAULT_INTERVAL",
          "Resync interval of an idle NodeWright.",
          "NAMESPACE",
          "Namespace of Jobs, ConfigMaps and the Lease.",
          "NOTIFICATIONS",
          "Receivers as `SECRET=FORMAT`, separated by commas. The chart builds it from `notifications`.",
          "NOTIFICATIONS_DIR",
          "Where the chart mounts each receiver's Secret, in a directory of its name.",
          "PROMETHEUS_CREDENTIALS_DIR",
          "Where the chart mounts `env.prometheusSecret`.",
          "RECONCILE_STALL_TIMEOUT",
          "How long reconciles may stall before liveness fails.",
          "WEBHOOK_CERTIFICATES",
          "Who issues the webhook certificate: `operator` or `external`.",
          "WEBHOOK_PORT",
          "Address of the admission webhooks.");

  private SettingsReference() {}

  static String render() throws InvalidSettingsException {
    Markdown page = new Markdown("Operator settings", "OperatorSettings and chart/values.yaml");
    page.block(
        "The operator reads these environment variables at startup, and exits if any is invalid.\nIn the [Helm values](helm-values.md) below, `env` is short for `controllerManager.manager.env`.");
    page.table("Variable", "Default", "Helm value", "Description");
    Map<String, ChartReference.Value> chart = ChartReference.values();
    Map<String, String> required = Map.of("AGENT_IMAGE", "registry.example.com/agent:1");
    OperatorSettings.from(required)
        .effective()
        .forEach(
            (name, fallback) -> {
              String key =
                  chart.keySet().stream()
                      .filter((ENV + name.replace("_", ""))::equalsIgnoreCase)
                      .findFirst()
                      .orElse(HELM_KEYS.getOrDefault(name, ""));
              ChartReference.Value value = chart.get(key);
              String description =
                  value == null ? DESCRIPTIONS.get(name) : Markdown.escape(value.description());
              page.row(
                  code(name),
                  required.containsKey(name) ? "required" : code(fallback),
                  code(key.replace(ENV, "env.")),
                  requireNonNull(description, "describe " + name + " in SettingsReference"));
            });
    return page.toString();
  }
}
