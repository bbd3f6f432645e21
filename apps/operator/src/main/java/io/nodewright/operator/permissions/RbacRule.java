package io.nodewright.operator.permissions;

import java.util.List;

/// One RBAC rule that the operator needs.
///
/// @param group the API group; empty for the core group
/// @param resource the plural name, with an optional subresource, such as `nodes/status`
/// @param verbs in reporting order
/// @param namespace empty for cluster scope
/// @param names the rule's `resourceNames`; empty for all objects
/// @param role the chart's role that grants it, without the `fullname` prefix
/// @param use what breaks without the rule, as a clause such as `nodes are not drained`
public record RbacRule(
    String group,
    String resource,
    List<String> verbs,
    String namespace,
    List<String> names,
    String role,
    String use) {

  public RbacRule {
    verbs = List.copyOf(verbs);
    names = List.copyOf(names);
  }

  /// A one-line message that names the missing verbs and explains how to grant them.
  String missing(List<String> missing) {
    String kind = namespace.isEmpty() ? "ClusterRole" : "Role";
    String where = namespace.isEmpty() ? "at cluster scope" : "in namespace " + namespace;
    String whole =
        names.isEmpty() ? "" : ", resourceNames: [%s]".formatted(String.join(", ", names));
    return "%s on %s (API group %s) %s: without it %s. Reapply the chart's roles (helm upgrade), or add {apiGroups: [\"%s\"], resources: [%s]%s, verbs: [%s]} to %s <fullname>-%s"
        .formatted(
            String.join(", ", missing),
            resource,
            group.isEmpty() ? "\"\"" : group,
            where,
            use,
            group,
            resource,
            whole,
            String.join(", ", missing),
            kind,
            role);
  }
}
