/// Compares two versions of a package: their steps, step order, files and config keys.
@NullMarked
package io.nodewright.packages.compare;

import org.jspecify.annotations.NullMarked;
