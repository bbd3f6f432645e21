/// Describes the operator and agent images and assembles their files: a linked Java runtime, the
/// jars, and an AOT cache from a training run.
@NullMarked
package io.nodewright.images.program;

import org.jspecify.annotations.NullMarked;
