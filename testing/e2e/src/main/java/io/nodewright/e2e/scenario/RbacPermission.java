package io.nodewright.e2e.scenario;

/// One RBAC permission: a verb on a resource.
///
/// @param group the API group; empty for the core group
/// @param resource may include a subresource, as in `nodes/status`
public record RbacPermission(String group, String resource, String verb)
    implements Comparable<RbacPermission> {
  @Override
  public int compareTo(RbacPermission other) {
    return toString().compareTo(other.toString());
  }

  @Override
  public String toString() {
    return "%s%s %s".formatted(resource, group.isEmpty() ? "" : "." + group, verb);
  }
}
