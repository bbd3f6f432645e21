/// The end-to-end scenarios, such as install, rollout, reboots, operator upgrade, RBAC checks and
/// uninstall. Each throws an exception that describes what it observed if a check fails.
@NullMarked
package io.nodewright.e2e.scenario;

import org.jspecify.annotations.NullMarked;
