package io.nodewright.api.admission;

import java.util.List;

/// One validation rule, or a group of related ones.
@FunctionalInterface
interface NodeWrightRule {

  /// The violations of this rule, ordered by package name.
  List<Violation> violations(NodeWrightWrite write);
}
