/// The agent's logging and error reporting. A failed run logs one ERROR line on stderr and writes
/// the same cause to the container's termination log. [io.nodewright.agent.report.AgentFailure]
/// carries that cause to the one place that prints it.
@NullMarked
package io.nodewright.agent.report;

import org.jspecify.annotations.NullMarked;
