/// The operator's configuration: one record, parsed from environment variables at startup. Any
/// invalid value prevents startup, and all of them are reported together.
@NullMarked
package io.nodewright.operator.settings;

import org.jspecify.annotations.NullMarked;
