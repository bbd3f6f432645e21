package io.nodewright.e2e.scenario;

import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.nodewright.e2e.cluster.RealCluster;
import io.nodewright.images.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// Compares the operator's RBAC permissions with the audit log. No request may be forbidden, and
/// every permission must be used unless it is exempt.
///
/// @param exemptionsFile the file of exempt permissions, one per line, each followed by `#` and a
///   reason
public record RbacAudit(RealCluster cluster, Path exemptionsFile) {
  private static final String USER =
      "system:serviceaccount:" + HelmRelease.NAMESPACE + ":" + HelmRelease.MANAGER;

  /// Fails if any request was forbidden. Call it before the uninstall, which deletes the roles
  /// while the operator is still running.
  public void nothingRefused() throws IOException {
    List<String> refused = AuditLog.of(cluster.auditLog(), USER).refused();
    CheckFailedException.unless(
        refused.isEmpty(), "the API server refused the operator: " + String.join("; ", refused));
  }

  /// Checks that every granted permission was used, including during the uninstall.
  ///
  /// @param granted the result of [#granted] from before the uninstall
  /// @return a one-line summary
  public String check(SortedSet<RbacPermission> granted) throws IOException {
    AuditLog log = AuditLog.of(cluster.auditLog(), USER);
    SortedSet<String> all = names(granted);
    SortedSet<String> unused = new TreeSet<>(all);
    unused.removeAll(names(log.used()));
    SortedSet<String> stale = new TreeSet<>(exemptions());
    stale.removeAll(all);
    CheckFailedException.unless(
        stale.isEmpty(), exemptionsFile + " lists permissions that are not granted: " + stale);
    SortedSet<String> surprising = new TreeSet<>(unused);
    surprising.removeAll(exemptions());
    CheckFailedException.unless(surprising.isEmpty(), "granted and never used: " + surprising);
    return "%d of %d permissions used, %d listed as unused, no request denied"
        .formatted(all.size() - unused.size(), all.size(), unused.size());
  }

  /// The output of `kubectl auth can-i --list` for the operator's ServiceAccount.
  public String list() throws IOException {
    return new ChildProcess(
            List.of(
                cluster.kubectl().toString(),
                "--kubeconfig=" + cluster.kubeconfig(),
                "--cache-dir=" + cluster.folder().resolve("kubectl"),
                "auth",
                "can-i",
                "--list",
                "--as=" + USER,
                "--namespace=" + HelmRelease.NAMESPACE))
        .run();
  }

  /// The permissions that the chart's roles currently grant to the operator.
  public SortedSet<RbacPermission> granted() {
    List<PolicyRule> rules = new ArrayList<>();
    var rbac = cluster.client().rbac();
    rules.addAll(rbac.clusterRoles().withName("nodewright-manager-role").get().getRules());
    for (String role : List.of("nodewright-manager-role", "nodewright-leader-election-role")) {
      rules.addAll(rbac.roles().inNamespace(HelmRelease.NAMESPACE).withName(role).get().getRules());
    }
    SortedSet<RbacPermission> grants = new TreeSet<>();
    for (PolicyRule rule : rules) {
      for (String group : rule.getApiGroups()) {
        for (String resource : rule.getResources()) {
          rule.getVerbs().forEach(verb -> grants.add(new RbacPermission(group, resource, verb)));
        }
      }
    }
    return grants;
  }

  private static SortedSet<String> names(SortedSet<RbacPermission> grants) {
    SortedSet<String> names = new TreeSet<>();
    grants.forEach(grant -> names.add(grant.toString()));
    return names;
  }

  private List<String> exemptions() throws IOException {
    return Files.readAllLines(exemptionsFile).stream()
        .map(line -> line.replaceAll("#.*$", "").strip())
        .filter(line -> !line.isEmpty())
        .toList();
  }
}
