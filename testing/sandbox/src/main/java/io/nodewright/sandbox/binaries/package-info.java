/// Provides the control plane and test tools at pinned versions: from the user's cache, else from
/// conda-forge, else built from their Go modules. `conda-install.sh` holds the checksums.
@NullMarked
package io.nodewright.sandbox.binaries;

import org.jspecify.annotations.NullMarked;
