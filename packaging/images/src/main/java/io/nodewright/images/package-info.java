/// `nodewright images`: builds the operator and agent images without a container engine, and pushes
/// them to a registry. The same sources, packages and JDK produce the same images.
@NullMarked
package io.nodewright.images;

import org.jspecify.annotations.NullMarked;
