/// Starts the Jobs that inspect a host, and records and applies their results.
@NullMarked
package io.nodewright.engine.internal.plan.inspection;

import org.jspecify.annotations.NullMarked;
