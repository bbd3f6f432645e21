/// The controller: watches the cluster, asks the engine what to do, and does it. It reaches the
/// outside world only through the interfaces in `port`, so the operator and the simulator run the
/// same code.
@NullMarked
package io.nodewright.controller;

import org.jspecify.annotations.NullMarked;
