/// Downloads and extracts the Debian or Ubuntu packages that form an image's base layer. The
/// packages' maintainer scripts are never run.
@NullMarked
package io.nodewright.images.debian;

import org.jspecify.annotations.NullMarked;
