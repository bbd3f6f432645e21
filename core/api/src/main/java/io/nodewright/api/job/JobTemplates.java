package io.nodewright.api.job;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.nodewright.api.Keys;
import io.nodewright.api.Names;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.value.EnvEntries;
import io.nodewright.api.value.Quantities;
import io.nodewright.engine.lifecycle.EnvEntry;
import io.nodewright.engine.lifecycle.JobTemplate;
import io.nodewright.engine.lifecycle.Resources;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Extracts the parts of a Job's Pod template that the engine compares with the package's spec.
final class JobTemplates {

  private JobTemplates() {}

  /// @param init the init containers that the operator created
  /// @param packageName determines which volume holds the config files
  static JobTemplate read(
      List<Container> init, PodSpec pod, String packageName, Map<String, String> annotations) {

    if (init.isEmpty()) {
      return new JobTemplate(
          List.of(), "", "", List.of(), new Resources.Unset(), Collections.emptySortedSet());
    }
    Container first = init.getFirst();
    boolean interrupt = init.size() == 1;
    Container agent = interrupt ? first : init.get(1);
    return new JobTemplate(
        init.stream().map(each -> NullDefaults.text(each.getName())).toList(),
        interrupt ? mainImage(pod, annotations) : PinnedImages.requested(first, annotations),
        PinnedImages.requested(agent, annotations),
        packageEnv(NullDefaults.list(agent.getEnv())),
        resources(first.getResources()),
        configKeys(NullDefaults.list(first.getVolumeMounts()), Names.packageVolume(packageName)),
        annotations.getOrDefault(Keys.INSPECTION_ID, ""));
  }

  private static String mainImage(PodSpec pod, Map<String, String> annotations) {
    List<Container> main = NullDefaults.list(pod.getContainers());
    return main.isEmpty() ? "" : PinnedImages.requested(main.getFirst(), annotations);
  }

  /// The package's own variables: `all` without the operator's variables at its end. A package
  /// variable that has the same name as one of the operator's is kept.
  private static List<EnvEntry> packageEnv(List<EnvVar> all) {
    Set<String> own = new HashSet<>(JobLayout.OPERATOR_VARIABLES);
    int end = all.size();
    while (end > 0 && JobLayout.OPTIONAL_VARIABLES.contains(all.get(end - 1).getName())) {
      end--;
    }
    while (end > 0 && own.remove(all.get(end - 1).getName())) {
      end--;
    }
    return EnvEntries.read(all.subList(0, end));
  }

  private static Resources resources(@Nullable ResourceRequirements stored) {
    if (stored == null) {
      return new Resources.Unset();
    }
    List<Resources.Amount> amounts = new ArrayList<>();
    amount(stored.getRequests(), "cpu").ifPresent(amounts::add);
    amount(stored.getLimits(), "cpu").ifPresent(amounts::add);
    amount(stored.getRequests(), "memory").ifPresent(amounts::add);
    amount(stored.getLimits(), "memory").ifPresent(amounts::add);
    return amounts.size() == 4
        ? new Resources.Given(amounts.get(0), amounts.get(1), amounts.get(2), amounts.get(3))
        : new Resources.Unset();
  }

  private static Optional<Resources.Amount> amount(
      @Nullable Map<String, Quantity> stored, String resource) {
    return Optional.ofNullable(NullDefaults.map(stored).get(resource))
        .flatMap(quantity -> Quantities.parse(quantity.toString()));
  }

  private static SortedSet<String> configKeys(List<VolumeMount> mounts, String volume) {
    SortedSet<String> keys = new TreeSet<>();
    for (VolumeMount mount : mounts) {
      if (volume.equals(mount.getName()) && mount.getSubPath() != null) {
        keys.add(mount.getSubPath());
      }
    }
    return keys;
  }
}
