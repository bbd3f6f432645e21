/// The agent's entry point. Parses the command line, prints the banner and drives one run. Decides
/// the exit code, and is the only place that prints a failure.
@NullMarked
package io.nodewright.agent;

import org.jspecify.annotations.NullMarked;
