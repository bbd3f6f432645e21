/// When a reconcile runs and what it does: take a snapshot, decide, start the actions.
@NullMarked
package io.nodewright.controller.reconcile;

import org.jspecify.annotations.NullMarked;
