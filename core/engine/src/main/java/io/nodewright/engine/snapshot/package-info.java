/// The engine's input: immutable, sorted views of the cluster's objects. Content that cannot be
/// parsed is represented as data on its object, never as an exception.
@NullMarked
package io.nodewright.engine.snapshot;

import org.jspecify.annotations.NullMarked;
