/// The read-only web dashboard. It runs the logic of `explain` on watched objects, and renders HTML
/// on the server. Templates receive only the records of this package, never Kubernetes objects.
@NullMarked
package io.nodewright.cli.dashboard;

import org.jspecify.annotations.NullMarked;
