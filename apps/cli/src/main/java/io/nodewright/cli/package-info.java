/// The entry points of the `kubectl nodewright` plugin.
@NullMarked
package io.nodewright.cli;

import org.jspecify.annotations.NullMarked;
