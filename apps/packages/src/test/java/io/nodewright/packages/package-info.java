/// Tests of the package authoring tools.
@NullMarked
package io.nodewright.packages;

import org.jspecify.annotations.NullMarked;
