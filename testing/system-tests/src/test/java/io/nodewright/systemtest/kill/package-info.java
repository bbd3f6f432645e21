/// Checks that the operator can be killed between any two writes. It is killed at each write in
/// turn: once before the API server receives it, and once after it is stored but before the
/// response. [WriteProxy] intercepts the writes, [KillSchedule] decides when to kill, and
/// [KillDrill] restarts the operator and runs a [Scenario] to completion.
@NullMarked
package io.nodewright.systemtest.kill;

import org.jspecify.annotations.NullMarked;
