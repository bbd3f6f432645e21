/// Table-driven and scenario tests of the engine, run against an in-memory fleet.
@NullMarked
package io.nodewright.engine;

import org.jspecify.annotations.NullMarked;
