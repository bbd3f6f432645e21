package io.nodewright.engine.lifecycle;

import io.nodewright.engine.names.Fingerprint;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// The part of a Job's pod template that is compared with the spec. Jobs with equal templates do
/// the same work; timeouts, tolerations and operator settings are left out on purpose.
///
/// @param initContainers the names of the init containers, in order
/// @param env the package's environment in order, without the variables that the operator adds
/// @param resources those of the init containers
/// @param inspectionId tells a current inspection Job from an outdated one; empty for other Jobs
/// @param requested what `env` and `resources` were before any admission webhook changed them
public record JobTemplate(
    List<String> initContainers,
    String packageImage,
    String agentImage,
    List<EnvEntry> env,
    Resources resources,
    SortedSet<String> configKeys,
    String inspectionId,
    Requested requested) {
  /// Hashes of the package's `env` and `resources`, and whether it chose its agent.
  public record Requested(String env, String resources, boolean ownAgent) {
    static Requested of(List<EnvEntry> env, Resources resources) {
      Fingerprint variables = new Fingerprint();
      env.forEach(each -> variables.add(each.definition()));
      Fingerprint amounts = new Fingerprint();
      if (resources
          instanceof Resources.Given(var cpu, var cpuLimit, var memory, var memoryLimit)) {
        List.of(cpu, cpuLimit, memory, memoryLimit)
            .forEach(each -> amounts.add(Fingerprint.text(each.value())));
      }
      return new Requested(variables.hex(), amounts.hex(), false);
    }
  }

  /// A template that no webhook has changed.
  public JobTemplate(
      List<String> initContainers,
      String packageImage,
      String agentImage,
      List<EnvEntry> env,
      Resources resources,
      SortedSet<String> configKeys,
      String inspectionId) {
    this(
        initContainers,
        packageImage,
        agentImage,
        env,
        resources,
        configKeys,
        inspectionId,
        Requested.of(env, resources));
  }

  /// The template of a stage or an interrupt.
  public JobTemplate(
      List<String> initContainers,
      String packageImage,
      String agentImage,
      List<EnvEntry> env,
      Resources resources,
      SortedSet<String> configKeys) {
    this(initContainers, packageImage, agentImage, env, resources, configKeys, "");
  }

  /// The value for a Job that no longer exists.
  public static final JobTemplate UNKNOWN =
      new JobTemplate(
          List.of(), "", "", List.of(), new Resources.Unset(), Collections.emptySortedSet());

  private static final int MAX_CONTAINER_PREFIX = 43;

  public JobTemplate {
    initContainers = List.copyOf(initContainers);
    env = List.copyOf(env);
    configKeys = Collections.unmodifiableSortedSet(new TreeSet<>(configKeys));
  }

  /// The template that the spec requires for a stage.
  ///
  /// @param operatorAgentImage the agent image, unless the package overrides it
  /// @param deliveredKeys the keys in the package's ConfigMap. The spec may have more while an edit
  ///   is held back, and mounting a missing key would keep the pod from starting.
  public static JobTemplate of(
      PackageSpec spec, Stage stage, String operatorAgentImage, SortedSet<String> deliveredKeys) {
    Requested hashes = Requested.of(spec.env(), spec.resources());
    return new JobTemplate(
        containerNames(spec.name(), stage),
        spec.pulledImage(),
        spec.agentImage(operatorAgentImage),
        spec.env(),
        spec.resources(),
        deliveredKeys,
        "",
        new Requested(hashes.env, hashes.resources, !spec.agentImageOverride().isEmpty()));
  }

  /// The names of the containers that copy the package, run the stage and check it, such as
  /// `tuning-init`, `tuning-apply` and `tuning-applycheck` (no hyphen).
  public static List<String> containerNames(String packageName, Stage stage) {
    String prefix = packageName.substring(0, Math.min(packageName.length(), MAX_CONTAINER_PREFIX));
    return List.of(
        prefix + "-init", prefix + "-" + stage.word(), prefix + "-" + stage.word() + "check");
  }

  /// Whether a Job with this template does what `wanted` asks. Resources that the spec does not set
  /// are not compared, since a LimitRange may have filled them in.
  public boolean matches(JobTemplate wanted) {
    boolean sameResources =
        switch (wanted.resources) {
          case Resources.Unset _, Resources.Unreserved _ -> true;
          case Resources.Given _ -> requested.resources.equals(wanted.requested.resources);
        };
    return sameResources
        && initContainers.equals(wanted.initContainers)
        && packageImage.equals(wanted.packageImage)
        && agentImage.equals(wanted.agentImage)
        && requested.env.equals(wanted.requested.env)
        && configKeys.equals(wanted.configKeys);
  }

  JobTemplate withAgentImage(String image) {
    return new JobTemplate(
        initContainers, packageImage, image, env, resources, configKeys, inspectionId, requested);
  }
}
