/// Runs real Kubernetes nodes on this machine. Each has a Debian root, its own namespaces and a
/// supervisor process that boots it (`testing/e2e/node/power`, which runs `init`). Nothing in a
/// node outlives that process.
@NullMarked
package io.nodewright.e2e.machine;

import org.jspecify.annotations.NullMarked;
