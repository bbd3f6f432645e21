/// Runs seeded sequences of user actions against the real operator, agent and plugin. Correctness
/// is checked on the hosts; the operator's status only decides when to act and when to check.
@NullMarked
package io.nodewright.cli.sequence;

import org.jspecify.annotations.NullMarked;
