package io.nodewright.operator.settings;

import io.nodewright.api.job.JobSettings;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.snapshot.EngineSettings;
import io.nodewright.operator.certificates.CertificateSource;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;

/// The operator's configuration, read once from environment variables at startup.
///
/// @param namespace where Jobs, ConfigMaps and the Lease are created
/// @param imagePullSecret comma-separated pull Secrets of package pods; empty for none
/// @param agentImage the agent image for packages that do not override it
/// @param copyDirRoot host directory that packages are copied to
/// @param reapplyOnReboot whether a reboot resets a node's package state
/// @param legacyCleanupDelay how long a migrated Skyhook's state is kept for a rollback
/// @param ttlSucceeded how long a complete Job is kept
/// @param succeededLimit how many of them are kept; [Integer#MAX_VALUE] for all
/// @param ttlFailed how long a failed Job is kept
/// @param stageTimeout default timeout of a stage; zero for none
/// @param backoffLimit retries after the first attempt
/// @param publishLegacyMetrics whether to also export the deprecated `skyhook_` metrics
/// @param idleInterval resync interval of an idle NodeWright
/// @param interruptMemory memory of an interrupt container, as a Kubernetes quantity
/// @param legacyEnabled whether the Skyhook API group is supported
/// @param packagePriorityClass PriorityClass of package and interrupt pods; empty for none
/// @param packageServiceAccount ServiceAccount of package pods; empty for the default
/// @param packagePullPolicy pull policy of the package and agent images in stage pods
/// @param stallTimeout how long the reconcile loop may stall before the liveness probe fails
/// @param prometheus the server that health checks query
/// @param effective each variable's effective value, with secrets redacted, for logging
/// @param warnings messages about variables that are set but ignored
@RecordBuilder
@RecordBuilder.Options(enableWither = false, interpretNotNulls = true, defaultNotNull = true)
public record OperatorSettings(
    String namespace,
    boolean leaderElection,
    LogLevel logLevel,
    ListenAddress metrics,
    ListenAddress.HostPort probes,
    boolean webhooks,
    String webhookSecret,
    String webhookService,
    ListenAddress webhookListen,
    CertificateSource certificateSource,
    String clusterDomain,
    String imagePullSecret,
    String agentImage,
    String copyDirRoot,
    String agentLogRoot,
    boolean reapplyOnReboot,
    Duration legacyCleanupDelay,
    Duration ttlSucceeded,
    int succeededLimit,
    Duration ttlFailed,
    Duration stageTimeout,
    int backoffLimit,
    boolean publishLegacyMetrics,
    Duration idleInterval,
    String interruptMemory,
    boolean legacyEnabled,
    Taint runtimeRequiredTaint,
    String packagePriorityClass,
    String packageServiceAccount,
    String packagePullPolicy,
    Duration stallTimeout,
    PrometheusSettings prometheus,
    AlertmanagerSettings alertmanager,
    NotificationSettings notifications,
    SortedMap<String, String> effective,
    List<String> warnings) {

  /// The product version, from the jar's manifest.
  public static final String VERSION =
      Objects.requireNonNullElse(
          OperatorSettings.class.getPackage().getImplementationVersion(), "development");

  /// Parses the environment.
  ///
  /// @throws InvalidSettingsException listing every invalid variable
  public static OperatorSettings from(Map<String, String> environment)
      throws InvalidSettingsException {
    EnvironmentReader read = new EnvironmentReader(environment);
    OperatorSettings settings = read(read, warnings(environment));
    if (!read.problems().isEmpty()) {
      throw new InvalidSettingsException(read.problems());
    }
    return settings;
  }

  /// The subset of settings that the engine's decisions depend on.
  public EngineSettings engine() {
    return new EngineSettings(
        agentImage,
        EngineSettings.API_LEVEL,
        runtimeRequiredTaint,
        legacyEnabled,
        reapplyOnReboot,
        stageTimeout,
        backoffLimit,
        ttlSucceeded,
        ttlFailed,
        idleInterval);
  }

  /// The settings that the Jobs and ConfigMaps of packages are built from.
  public JobSettings jobs() {
    return new JobSettings(
        namespace,
        agentImage,
        copyDirRoot,
        agentLogRoot,
        imagePullSecret,
        interruptMemory,
        runtimeRequiredTaint,
        legacyEnabled,
        packagePriorityClass,
        packagePullPolicy);
  }

  // Invalid variables are reported in the order in which they are read here.
  private static OperatorSettings read(EnvironmentReader from, List<String> warnings) {
    return OperatorSettingsBuilder.builder()
        .namespace(from.read("NAMESPACE", "nodewright", SettingParsers::dnsLabel))
        .leaderElection(from.read("LEADER_ELECTION", "true", SettingParsers::bool))
        .logLevel(from.read("LOG_LEVEL", "info", SettingParsers::logLevel))
        .metrics(from.read("METRICS_PORT", ":8443", SettingParsers::listen))
        .probes(from.read("PROBE_PORT", ":8081", SettingParsers::listenAt))
        .webhooks(from.read("ENABLE_WEBHOOKS", "true", SettingParsers::bool))
        .webhookSecret(from.read("WEBHOOK_SECRET_NAME", "webhook-cert", SettingParsers::objectName))
        .webhookService(
            from.read(
                "WEBHOOK_SERVICE_NAME", "nodewright-webhook-service", SettingParsers::serviceName))
        .webhookListen(from.read("WEBHOOK_PORT", ":9443", SettingParsers::listen))
        .certificateSource(
            from.read("WEBHOOK_CERTIFICATES", "operator", SettingParsers::certificateSource))
        .clusterDomain(
            from.read("KUBERNETES_CLUSTER_DOMAIN", "cluster.local", SettingParsers::objectName))
        .imagePullSecret(from.read("IMAGE_PULL_SECRET", "", SettingParsers::objectNames))
        .agentImage(from.required("AGENT_IMAGE", SettingParsers::image))
        .copyDirRoot(from.read("COPY_DIR_ROOT", "/var/lib/skyhook", SettingParsers::hostDirectory))
        .agentLogRoot(
            from.read("AGENT_LOG_ROOT", "/var/log/skyhook", SettingParsers::hostDirectory))
        .reapplyOnReboot(from.read("REAPPLY_ON_REBOOT", "false", SettingParsers::bool))
        .legacyCleanupDelay(
            from.read(
                "LEGACY_CLEANUP_DELAY", "24h", text -> SettingParsers.duration(text, "0", "24h")))
        .ttlSucceeded(
            from.read("JOB_TTL_SUCCEEDED", "1h", text -> SettingParsers.duration(text, "1m", "1h")))
        .succeededLimit(
            from.read(
                "JOB_SUCCEEDED_LIMIT",
                "",
                text -> text.isEmpty() ? Integer.MAX_VALUE : SettingParsers.count(text)))
        .ttlFailed(
            from.read("JOB_TTL_FAILED", "24h", text -> SettingParsers.duration(text, "1m", "24h")))
        .stageTimeout(
            from.read("JOB_STAGE_TIMEOUT", "1h", text -> SettingParsers.duration(text, "0", "1h")))
        .backoffLimit(from.read("JOB_BACKOFF_LIMIT", "3", SettingParsers::count))
        .publishLegacyMetrics(from.read("PUBLISH_LEGACY_METRICS", "true", SettingParsers::bool))
        .idleInterval(
            from.read(
                "DEFAULT_INTERVAL", "10m", text -> SettingParsers.duration(text, "1m", "10m")))
        .interruptMemory(from.read("INTERRUPT_MEMORY", "256Mi", SettingParsers::positiveQuantity))
        .legacyEnabled(from.read("LEGACY_ENABLED", "true", SettingParsers::bool))
        .runtimeRequiredTaint(
            from.read(
                "RUNTIME_REQUIRED_TAINT",
                "nodewright.nvidia.com=runtime-required:NoSchedule",
                SettingParsers::taint))
        .packagePriorityClass(
            from.read("PACKAGE_PRIORITY_CLASS_NAME", "", SettingParsers::objectNameOrNone))
        .packageServiceAccount(
            from.read("PACKAGE_SERVICE_ACCOUNT", "", SettingParsers::objectNameOrNone))
        .packagePullPolicy(from.read("PACKAGE_PULL_POLICY", "Always", SettingParsers::pullPolicy))
        .stallTimeout(
            from.read(
                "RECONCILE_STALL_TIMEOUT", "2m", text -> SettingParsers.duration(text, "5s", "2m")))
        .prometheus(PrometheusSettings.read(from))
        .alertmanager(AlertmanagerSettings.read(from))
        .notifications(NotificationSettings.read(from))
        .effective(from.effective())
        .warnings(warnings)
        .build();
  }

  private static List<String> warnings(Map<String, String> environment) {
    return environment.containsKey("RUNTIME_REQUIRED_TAINT_KEY")
        ? List.of("RUNTIME_REQUIRED_TAINT_KEY is ignored; use RUNTIME_REQUIRED_TAINT")
        : List.of();
  }
}
