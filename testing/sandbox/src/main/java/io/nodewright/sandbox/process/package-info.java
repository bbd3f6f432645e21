/// Starts, identifies and stops a sandbox's processes. A process is identified by its PID and start
/// time, so that one with a reused PID is never killed by mistake. Child processes die with the JVM
/// that started them.
@NullMarked
package io.nodewright.sandbox.process;

import org.jspecify.annotations.NullMarked;
