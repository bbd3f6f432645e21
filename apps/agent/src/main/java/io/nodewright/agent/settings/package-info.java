/// What the container's environment says: the agent's own settings, parsed once, the resource id,
/// and the part of the environment that a step may see. Decides defaults, what a malformed value
/// means, and which variables belong to the product's own runtime.
@NullMarked
package io.nodewright.agent.settings;

import org.jspecify.annotations.NullMarked;
