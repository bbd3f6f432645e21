/// The engine's report: the status of nodes and of the NodeWright, its conditions and their
/// messages, and the wait reasons from which conditions, events, metrics and the CLI are rendered.
@NullMarked
package io.nodewright.engine.status;

import org.jspecify.annotations.NullMarked;
