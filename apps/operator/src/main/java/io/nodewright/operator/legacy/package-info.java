/// Migration from the Skyhook API: mirrors legacy objects, holds reconciles while a legacy rollout
/// is unfinished, adopts node state, and prunes it after the rollback window. The rest of the
/// operator uses only [io.nodewright.operator.legacy.Migration].
@NullMarked
package io.nodewright.operator.legacy;

import org.jspecify.annotations.NullMarked;
