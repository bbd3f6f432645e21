/// Runs scenarios, singly with a timeline or many in parallel, and minimizes those that fail. The
/// `scenario` package defines what happens, and `invariant` what is checked.
@NullMarked
package io.nodewright.simulation.run;

import org.jspecify.annotations.NullMarked;
