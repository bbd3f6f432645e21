package io.nodewright.operator.permissions;

import io.nodewright.api.Keys;
import io.nodewright.operator.certificates.CertificateSource;
import io.nodewright.operator.leadership.Leadership;
import io.nodewright.operator.settings.OperatorSettings;
import java.util.ArrayList;
import java.util.List;

/// The RBAC permissions that the operator needs with the given settings. The chart grants exactly
/// these.
public final class RequiredPermissions {

  private static final String CORE = "";
  private static final String OURS = "nodewright.nvidia.com";
  private static final String ADMISSION = "admissionregistration.k8s.io";
  private static final String MANAGER = "manager-role";
  private static final String ELECTION = "leader-election-role";

  private final String namespace;
  private final List<RbacRule> all = new ArrayList<>();

  private RequiredPermissions(String namespace) {
    this.namespace = namespace;
  }

  /// Lists the required rules.
  ///
  /// @param validating names of the ValidatingWebhookConfigurations that call the operator
  /// @param mutating names of the MutatingWebhookConfigurations that call the operator
  public static List<RbacRule> of(
      OperatorSettings settings, List<String> validating, List<String> mutating) {
    RequiredPermissions needed = new RequiredPermissions(settings.namespace());
    needed.clusterScoped();
    needed.namespaceScoped();
    if (settings.legacyEnabled()) {
      needed.migration();
    }
    if (settings.leaderElection()) {
      needed.namespaced(
          "coordination.k8s.io", "leases", List.of(), ELECTION, "leader election fails", "create");
      needed.namespaced(
          "coordination.k8s.io",
          "leases",
          List.of(Leadership.LEASE),
          ELECTION,
          "leader election fails",
          "get",
          "patch");
    }
    if (settings.webhooks()) {
      needed.admission(settings, validating, mutating);
    }
    return List.copyOf(needed.all);
  }

  private void clusterScoped() {
    cluster(CORE, "nodes", "nothing is rolled out", "get", "list", "watch", "patch");
    cluster(CORE, "nodes/status", "node conditions are not updated", "patch");
    cluster(CORE, "pods", "nodes are not drained", "get", "list", "watch", "delete");
    cluster(CORE, "pods/eviction", "nodes are not drained", "create");
    cluster(
        "policy",
        "poddisruptionbudgets",
        "nodeOrder ignores PodDisruptionBudgets",
        "list",
        "watch");
    for (String group : List.of(CORE, "events.k8s.io")) {
      cluster(group, "events", "events are lost", "create");
    }
    cluster(OURS, "nodewrights", "nothing is rolled out", "get", "list", "watch", "patch");
    cluster(OURS, "nodewrights/status", "no status is written", "patch");
    cluster(
        OURS,
        "nodewrights/finalizers",
        "owner references cannot be set on Jobs and ConfigMaps",
        "update");
    cluster(OURS, "deploymentpolicies", "nothing is rolled out", "get", "list", "watch");
    cluster(
        OURS,
        "maintenancepolicies",
        "MaintenancePolicies cannot be read; if any were seen before, disruptions are held",
        "get",
        "list",
        "watch");
    cluster(
        OURS, "maintenancepolicies/status", "nodes under a MaintenancePolicy get no slot", "patch");
    String metrics = "metrics requests are denied";
    cluster("authentication.k8s.io", "tokenreviews", metrics, "create");
    cluster("authorization.k8s.io", "subjectaccessreviews", metrics, "create");
  }

  private void migration() {
    String use = "Skyhooks are not migrated";
    cluster(Keys.LEGACY_GROUP, "skyhooks", use, "get", "list", "watch", "patch");
    cluster(Keys.LEGACY_GROUP, "deploymentpolicies", use, "get", "list", "watch");
    cluster(OURS, "nodewrights", use, "create");
    cluster(OURS, "deploymentpolicies", use, "create", "patch");
  }

  private void namespaceScoped() {
    String[] allVerbs = {"get", "list", "watch", "create", "patch", "delete"};
    namespaced("batch", "jobs", List.of(), MANAGER, "no stage runs", allVerbs);
    namespaced(
        CORE, "events", List.of(), MANAGER, "rejected pods are reported without a cause", "list");
    namespaced(
        CORE, "configmaps", List.of(), MANAGER, "packages lack their configuration", allVerbs);
    namespaced(
        "apps", "controllerrevisions", List.of(), MANAGER, "nothing is rolled out", allVerbs);
  }

  private void admission(
      OperatorSettings settings, List<String> validating, List<String> mutating) {
    boolean own = settings.certificateSource() == CertificateSource.OPERATOR;
    String use = "the webhooks are not ready, and NodeWright changes are rejected";
    String validations = "validatingwebhookconfigurations";
    String mutations = "mutatingwebhookconfigurations";
    cluster(ADMISSION, validations, use, "list", "watch");
    cluster(ADMISSION, mutations, use, "list", "watch");
    List<String> secret = List.of(settings.webhookSecret());
    if (!own) {
      namespaced(CORE, "secrets", secret, MANAGER, use, "get", "list", "watch");
      return;
    }
    namespaced(CORE, "secrets", List.of(), MANAGER, use, "create");
    namespaced(CORE, "secrets", secret, MANAGER, use, "get", "list", "watch", "update");
    named(validations, validating, use);
    named(mutations, mutating, use);
  }

  private void named(String resource, List<String> names, String use) {
    if (!names.isEmpty()) {
      all.add(new RbacRule(ADMISSION, resource, List.of("update"), "", names, MANAGER, use));
    }
  }

  private void cluster(String group, String resource, String use, String... verbs) {
    all.add(new RbacRule(group, resource, List.of(verbs), "", List.of(), MANAGER, use));
  }

  private void namespaced(
      String group, String resource, List<String> names, String role, String use, String... verbs) {
    all.add(new RbacRule(group, resource, List.of(verbs), namespace, names, role, use));
  }
}
