/// Parses the container's environment into the agent's settings, the resource ID and the
/// environment for steps. Defines the defaults, the handling of malformed values, and which
/// variables are hidden from steps.
@NullMarked
package io.nodewright.agent.settings;

import org.jspecify.annotations.NullMarked;
