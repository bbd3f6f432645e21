/// The plugin's commands. Each parses its arguments and reads the cluster; those that change it
/// then preview the change, ask for confirmation and write.
@NullMarked
package io.nodewright.cli.command;

import org.jspecify.annotations.NullMarked;
