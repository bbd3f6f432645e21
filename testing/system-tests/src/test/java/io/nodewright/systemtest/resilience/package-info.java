/// The operator under load, behind slow webhooks, on dead connections and with a stalled leader.
@NullMarked
package io.nodewright.systemtest.resilience;

import org.jspecify.annotations.NullMarked;
