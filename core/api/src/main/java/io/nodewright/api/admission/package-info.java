/// Admission validation and defaulting, as pure functions of the old object, the new object and the
/// cluster's state. The webhooks, the simulator and the CLI share these rules and their messages.
@NullMarked
package io.nodewright.api.admission;

import org.jspecify.annotations.NullMarked;
