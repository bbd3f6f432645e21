package io.nodewright.api.admission;

import java.util.List;

/// One validation rule, or a group of related ones.
@FunctionalInterface
interface NodeWrightRule {

  /// What this rule has against the write, packages in name order; empty when nothing.
  List<Violation> violations(NodeWrightWrite write);
}
