/// Seeded sequences of user actions against the real operator, agent and plugin. The outcome is
/// judged by the hosts; the operator's status only decides when to act and when to look.
@NullMarked
package io.nodewright.cli.sequence;

import org.jspecify.annotations.NullMarked;
