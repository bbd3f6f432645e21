/// The stored results of inspections: preflights, `needs-interrupt` answers and rechecks.
@NullMarked
package io.nodewright.engine.inspection;

import org.jspecify.annotations.NullMarked;
