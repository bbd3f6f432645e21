/// Checks on a package's config data: its limits, and the keys in which two sets of data differ.
@NullMarked
package io.nodewright.engine.configgate;

import org.jspecify.annotations.NullMarked;
