/// Completion scripts for bash, zsh and fish.
@NullMarked
package io.nodewright.cli.completion;

import org.jspecify.annotations.NullMarked;
