package io.nodewright.api.maintenance;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;

/// Marker ConfigMaps that record each MaintenancePolicy's existence, in case the operator later
/// cannot list policies. Each is owned by its policy, so it is garbage-collected without the
/// operator's help.
public final class PolicyMarkerConfigMaps {
  private PolicyMarkerConfigMaps() {}

  /// The marker of a policy, in the operator's namespace.
  public static ConfigMap of(MaintenancePolicyView policy, String namespace) {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withName("maintenancepolicy-" + policy.uid())
        .withNamespace(namespace)
        .addToLabels(Keys.POLICY_MARKER, Keys.TRUE)
        .addNewOwnerReference()
        .withApiVersion(Keys.GROUP_VERSION)
        .withKind("MaintenancePolicy")
        .withName(policy.name())
        .withUid(policy.uid())
        .endOwnerReference()
        .endMetadata()
        .build();
  }

  /// The names of the policies that own a marker, keyed by policy UID.
  public static SortedMap<String, String> owners(Collection<ConfigMap> markers) {
    SortedMap<String, String> owners = new TreeMap<>();
    markers.stream()
        .flatMap(each -> NullDefaults.list(each.getMetadata().getOwnerReferences()).stream())
        .forEach(owner -> owners.put(owner.getUid(), owner.getName()));
    return owners;
  }
}
