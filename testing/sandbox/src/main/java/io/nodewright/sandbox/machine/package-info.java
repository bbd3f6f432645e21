/// Runs a node's host without a container engine: a directory becomes the root of a set of mount,
/// PID, IPC, UTS and network namespaces. Containers are nested mount namespaces. Requires
/// util-linux, bash, and either root or unprivileged user namespaces.
@NullMarked
package io.nodewright.sandbox.machine;

import org.jspecify.annotations.NullMarked;
