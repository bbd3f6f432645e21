/// Renders the revisions of a NodeWright, and prepares the edit that returns to an earlier one.
@NullMarked
package io.nodewright.cli.rollout;

import org.jspecify.annotations.NullMarked;
