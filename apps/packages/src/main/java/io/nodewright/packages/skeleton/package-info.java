/// Generates a starter package for the stages that the author chooses. The result passes lint,
/// runs, and reverts its changes on uninstall.
@NullMarked
package io.nodewright.packages.skeleton;

import org.jspecify.annotations.NullMarked;
