/// Simulated workload pods, which become ready and react to SIGTERM after configurable delays. They
/// use timers instead of processes, on hollow and other nodes alike. Each termination is recorded
/// for tests to check.
@NullMarked
package io.nodewright.sandbox.workload;

import org.jspecify.annotations.NullMarked;
