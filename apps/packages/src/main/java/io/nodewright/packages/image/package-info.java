/// Builds a package's image: one reproducible layer with `/skyhook-package`, on top of a base image
/// that has a shell.
@NullMarked
package io.nodewright.packages.image;

import org.jspecify.annotations.NullMarked;
