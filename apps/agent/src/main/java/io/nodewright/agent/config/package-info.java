/// Parses and validates a package's `config.json`: its modes and steps, its schema versions and the
/// semantic rules. Decides whether a package may run, and reports its errors in one message.
@NullMarked
package io.nodewright.agent.config;

import org.jspecify.annotations.NullMarked;
