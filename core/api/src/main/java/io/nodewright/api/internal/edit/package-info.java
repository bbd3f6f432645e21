/// The patches of the plugin's commands that change a rollout. They are here so that the simulator
/// applies the same ones.
@NullMarked
package io.nodewright.api.internal.edit;

import org.jspecify.annotations.NullMarked;
