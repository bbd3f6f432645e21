/// Implements `agent validate`, which reports problems to a package's author before the package
/// reaches a host. Adds static checks to those that every run applies, and writes no files.
@NullMarked
package io.nodewright.agent.validate;

import org.jspecify.annotations.NullMarked;
