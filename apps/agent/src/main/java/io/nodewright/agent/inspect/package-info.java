/// Inspects a host without changing it: whether a package can run there, needs its interrupt, or
/// has drifted. An inspection copies no `root_dir` file, and writes no marker, history or log.
@NullMarked
package io.nodewright.agent.inspect;

import org.jspecify.annotations.NullMarked;
