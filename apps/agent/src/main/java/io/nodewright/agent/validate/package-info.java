/// Implements `agent validate`, which reports problems to a package's author before the package
/// reaches a host. It applies the same checks as a run, plus static checks of the files, and writes
/// nothing.
@NullMarked
package io.nodewright.agent.validate;

import org.jspecify.annotations.NullMarked;
