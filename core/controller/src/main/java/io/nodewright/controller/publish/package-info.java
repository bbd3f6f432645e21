/// Writes NodeWright statuses and events.
@NullMarked
package io.nodewright.controller.publish;

import org.jspecify.annotations.NullMarked;
