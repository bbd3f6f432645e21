/// Generates an image's CycloneDX SBOM, which lists its Debian packages, Java runtime and jars.
@NullMarked
package io.nodewright.images.sbom;

import org.jspecify.annotations.NullMarked;
