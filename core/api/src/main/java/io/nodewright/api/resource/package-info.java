/// Converts NodeWrights and DeploymentPolicies to the engine's views, applying defaults and
/// reporting fields that cannot be decoded. The status converts in both directions, so the rollout
/// state stored in it is read back exactly.
@NullMarked
package io.nodewright.api.resource;

import org.jspecify.annotations.NullMarked;
