/// Virtual time: a queue that runs one event at a time, and coroutines for blocking code.
@NullMarked
package io.nodewright.simulation.time;

import org.jspecify.annotations.NullMarked;
