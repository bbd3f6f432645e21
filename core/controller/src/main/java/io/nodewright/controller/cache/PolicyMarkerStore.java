package io.nodewright.controller.cache;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.api.Keys;
import io.nodewright.api.maintenance.PolicyMarkerConfigMaps;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.NotLeaderException;
import io.nodewright.controller.port.Query;
import io.nodewright.controller.port.RequestFailure;
import io.nodewright.engine.maintenance.MaintenancePolicyView;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Remembers across restarts which MaintenancePolicies exist. Otherwise an operator that loses the
/// permission to list them would assume that there are none.
final class PolicyMarkerStore {
  private static final Logger LOG = LoggerFactory.getLogger(PolicyMarkerStore.class);
  private static final int ALREADY_EXISTS = 409;

  private final KubeApi api;
  private final String namespace;

  /// UIDs of the policies that have a marker ConfigMap.
  private final Set<String> marked = ConcurrentHashMap.newKeySet();

  PolicyMarkerStore(KubeApi api, String namespace) {
    this.api = api;
    this.namespace = namespace;
  }

  /// Creates the ConfigMap that records the policy's existence. A failure blocks nothing, and is
  /// retried on the next call.
  void mark(MaintenancePolicyView policy) {
    if (marked.contains(policy.uid())) {
      return;
    }
    try {
      api.create(PolicyMarkerConfigMaps.of(policy, namespace));
      marked.add(policy.uid());
    } catch (NotLeaderException e) {
      LOG.debug("did not record a MaintenancePolicy: not the leader");
    } catch (KubernetesClientException e) {
      if (e.getCode() == ALREADY_EXISTS) {
        marked.add(policy.uid());
      } else {
        (RequestFailure.of(e).kind() == RequestFailure.Kind.REFUSED ? LOG.atWarn() : LOG.atDebug())
            .addKeyValue("maintenancepolicy", policy.name())
            .addKeyValue("error", RequestFailure.of(e).message())
            .log("failed to create the ConfigMap that records the MaintenancePolicy; retrying");
      }
    }
  }

  /// Lists the marker ConfigMaps, and returns the names of their policies.
  SortedSet<String> read() {
    SortedMap<String, String> owners =
        PolicyMarkerConfigMaps.owners(
            api.list(Query.in(namespace, ConfigMap.class).withLabel(Keys.POLICY_MARKER)));
    marked.addAll(owners.keySet());
    return new TreeSet<>(owners.values());
  }

  /// Whether this process has ever created or listed a marker ConfigMap for the policy. If so, and
  /// the marker is now missing, the policy was deleted.
  boolean wasMarked(MaintenancePolicyView policy) {
    return marked.contains(policy.uid());
  }
}
