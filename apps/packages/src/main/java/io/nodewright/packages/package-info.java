/// Tools for package authors that need no cluster: [scaffolding][io.nodewright.packages.skeleton],
/// [linting][io.nodewright.packages.lint], [local test runs][io.nodewright.packages.trial], [image
/// builds][io.nodewright.packages.image] and [version comparison][io.nodewright.packages.compare].
/// They implement `kubectl nodewright package …`.
@NullMarked
package io.nodewright.packages;

import org.jspecify.annotations.NullMarked;
