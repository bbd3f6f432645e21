/// Runs child processes through direct system calls, because Java's process API can neither chroot
/// nor distinguish a signal from an exit code. Sets up the child (root, working directory, process
/// group, umask, file descriptors), forwards its output and reports how it terminated.
@NullMarked
package io.nodewright.agent.process;

import org.jspecify.annotations.NullMarked;
