/// The agent's entry: parses the command line, prints the banner, and takes one run through its
/// phases. Decides the exit code and is the only place that prints a failure.
@NullMarked
package io.nodewright.agent;

import org.jspecify.annotations.NullMarked;
