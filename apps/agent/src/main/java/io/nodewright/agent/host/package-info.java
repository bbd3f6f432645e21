/// Access to the host's file system from the agent's container. Resolves host paths inside the host
/// mount, and installs what a run needs before its steps: the package copy, `resolv.conf` and the
/// `root_dir` overlay. Symlinks are followed as on the host, except below the agent's state and log
/// directories, where they are rejected.
@NullMarked
package io.nodewright.agent.host;

import org.jspecify.annotations.NullMarked;
