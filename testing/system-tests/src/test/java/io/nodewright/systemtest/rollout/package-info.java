/// End-to-end rollouts with a real API server and controllers, sandbox hosts, an operator process
/// and the real agent. The engine's unit tests cover each rule; these tests check that the parts
/// work together.
@NullMarked
package io.nodewright.systemtest.rollout;

import org.jspecify.annotations.NullMarked;
