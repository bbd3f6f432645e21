/// Migration from the Skyhook API: copies legacy objects to the NodeWright API (mirroring), holds
/// reconciles while a legacy rollout is unfinished, copies node state to the new keys (adoption),
/// and removes the old keys after the rollback window (pruning). The rest of the operator uses only
/// [io.nodewright.operator.legacy.Migration].
@NullMarked
package io.nodewright.operator.legacy;

import org.jspecify.annotations.NullMarked;
