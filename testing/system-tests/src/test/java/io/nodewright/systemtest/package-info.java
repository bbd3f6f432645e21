/// Tests of the operator, the agent and the chart together, in a sandbox.
@NullMarked
package io.nodewright.systemtest;

import org.jspecify.annotations.NullMarked;
