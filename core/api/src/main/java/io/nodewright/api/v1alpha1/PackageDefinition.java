package io.nodewright.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A value of a NodeWright's `spec.packages`. The map key is the package's name.
@LenientJson
@RecordBuilder
@RecordBuilder.Options(enableWither = false)
public record PackageDefinition(
    @JsonPropertyDescription("Do not set. A package is named by its key in spec.packages.")
        @Size(max = 43)
        @Pattern("^[a-z][-a-z0-9]{0,41}[a-z]$")
        @Nullable String name,
    @JsonPropertyDescription(
            "Semantic version of the package, also used as the image tag. Raising it starts"
                + " an upgrade.")
        @Required
        @Nullable String version,
    @JsonPropertyDescription("Registry and repository, without tag or digest.")
        @Required
        @Pattern("^\\S+$")
        @Nullable String image,
    @JsonPropertyDescription("Image digest (sha256:...) to pull instead of the version tag.")
        @Pattern("^sha256:[0-9a-f]{64}$")
        @Nullable String containerSHA,
    @JsonPropertyDescription("Agent image for this package, including its tag or digest.")
        @Nullable String agentImageOverride,
    @JsonPropertyDescription(
            "Reboot or restart to run after an install, upgrade or uninstall. The node is"
                + " cordoned and drained first.")
        @Nullable InterruptDefinition interrupt,
    @JsonPropertyDescription(
            "Packages in this spec that must complete on a node first, as name: version.")
        @Nullable Map<String, String> dependsOn,
    @JsonPropertyDescription(
            "Configuration files, keyed by file name. Editing them reruns the config stage.")
        @Nullable Map<String, String> configMap,
    @JsonPropertyDescription(
            "Interrupts to run when a configMap key changes, keyed by that key. * is a"
                + " wildcard.")
        @Nullable Map<String, InterruptDefinition> configInterrupts,
    @JsonPropertyDescription(
            "Environment variables for the package's steps. The operator's own variables take"
                + " precedence.")
        @Nullable List<EnvVar> env,
    @JsonPropertyDescription(
            "Requests and limits of the package's containers. Set all four fields or none.")
        @Nullable ResourceOverrides resources,
    @JsonPropertyDescription("Termination grace period of the package's pods, such as 5m.")
        @Nullable String gracefulShutdown,
    @JsonPropertyDescription(
            "Timeout for one attempt at a stage, or for a whole interrupt, such as 30m. 0s"
                + " disables it. Defaults to the operator's JOB_STAGE_TIMEOUT.")
        @Nullable String stageTimeout,
    @JsonPropertyDescription("Controls removal of the package from hosts.")
        @Nullable UninstallSettings uninstall,
    @JsonPropertyDescription(
            "Periodically runs the package's check steps on nodes that are in service, and compares its root_dir files, to detect drift.")
        @Nullable RecheckSettings recheck) {

  /// A package without `recheck`.
  public PackageDefinition(
      @Nullable String name,
      @Nullable String version,
      @Nullable String image,
      @Nullable String containerSHA,
      @Nullable String agentImageOverride,
      @Nullable InterruptDefinition interrupt,
      @Nullable Map<String, String> dependsOn,
      @Nullable Map<String, String> configMap,
      @Nullable Map<String, InterruptDefinition> configInterrupts,
      @Nullable List<EnvVar> env,
      @Nullable ResourceOverrides resources,
      @Nullable String gracefulShutdown,
      @Nullable String stageTimeout,
      @Nullable UninstallSettings uninstall) {
    this(
        name,
        version,
        image,
        containerSHA,
        agentImageOverride,
        interrupt,
        dependsOn,
        configMap,
        configInterrupts,
        env,
        resources,
        gracefulShutdown,
        stageTimeout,
        uninstall,
        null);
  }

  public PackageDefinitionBuilder toBuilder() {
    return PackageDefinitionBuilder.builder(this);
  }
}
