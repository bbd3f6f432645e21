/// Lints a package and suggests fixes. Reports violations of the agent's own rules, and also
/// problems that the agent would accept: unused files, checks that cannot fail, shell syntax errors
/// and a missing uninstall.
@NullMarked
package io.nodewright.packages.lint;

import org.jspecify.annotations.NullMarked;
