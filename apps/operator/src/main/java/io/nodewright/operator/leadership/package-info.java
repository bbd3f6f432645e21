/// Leader election, and the write fence: a gate that blocks writes unless this replica holds the
/// lease. Losing the lease only closes the fence. The process, its caches and its probes keep
/// running, and it rejoins the election.
@NullMarked
package io.nodewright.operator.leadership;

import org.jspecify.annotations.NullMarked;
