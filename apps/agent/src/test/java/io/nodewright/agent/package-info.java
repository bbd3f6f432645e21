/// Tests of the agent. Most run it against a temporary directory that acts as the host.
@NullMarked
package io.nodewright.agent;

import org.jspecify.annotations.NullMarked;
