/// Compares the operator's RBAC permissions with those it needs, at startup. A missing permission
/// is logged by name, instead of surfacing later as a stalled rollout.
@NullMarked
package io.nodewright.operator.permissions;

import org.jspecify.annotations.NullMarked;
