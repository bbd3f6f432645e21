/// The connection to the API server: one HTTP client for the whole process, tuned for low CPU and
/// memory use. It contains no domain logic.
@NullMarked
package io.nodewright.operator.connection;

import org.jspecify.annotations.NullMarked;
