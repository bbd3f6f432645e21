/// The agent's records on the host: completion markers, version history, check results and logs.
/// Decides when a step counts as done, and keeps the file formats compatible with older agents.
@NullMarked
package io.nodewright.agent.record;

import org.jspecify.annotations.NullMarked;
