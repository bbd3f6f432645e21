/// The read-only web dashboard. Watches feed the code behind `explain`, and its result is rendered
/// on the server. Templates receive only the records of this package, never Kubernetes objects.
@NullMarked
package io.nodewright.cli.dashboard;

import org.jspecify.annotations.NullMarked;
