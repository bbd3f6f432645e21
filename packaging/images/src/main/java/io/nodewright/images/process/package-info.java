/// Runs external commands and manages scratch directories for image builds.
@NullMarked
package io.nodewright.images.process;

import org.jspecify.annotations.NullMarked;
