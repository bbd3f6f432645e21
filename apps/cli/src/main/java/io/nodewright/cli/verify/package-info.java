/// Requests rechecks through Node annotations, and collects the operator's answers.
@NullMarked
package io.nodewright.cli.verify;

import org.jspecify.annotations.NullMarked;
