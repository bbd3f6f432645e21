/// The lifecycle of one package on one node: its record, its next stage, and how a Job's result
/// changes the record. Nothing here depends on other nodes, batches or the order of NodeWrights.
@NullMarked
package io.nodewright.engine.lifecycle;

import org.jspecify.annotations.NullMarked;
