/// The decision logic of the operator. [Engine] turns a snapshot of the cluster into the actions
/// and status of one NodeWright, as data. It uses no client, clock, thread, JSON or randomness, so
/// equal input gives an equal decision in the operator, the simulator and tests.
@NullMarked
package io.nodewright.engine;

import org.jspecify.annotations.NullMarked;
