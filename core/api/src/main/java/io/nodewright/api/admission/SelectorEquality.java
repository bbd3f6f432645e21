package io.nodewright.api.admission;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.nodewright.api.internal.NullDefaults;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Compares two label selectors structurally: the same labels, and the same expressions in the same
/// order. Absent equals empty.
final class SelectorEquality {

  private SelectorEquality() {}

  static boolean equal(@Nullable LabelSelector left, @Nullable LabelSelector right) {
    LabelSelector a = left == null ? new LabelSelector() : left;
    LabelSelector b = right == null ? new LabelSelector() : right;
    List<LabelSelectorRequirement> ours = NullDefaults.list(a.getMatchExpressions());
    List<LabelSelectorRequirement> theirs = NullDefaults.list(b.getMatchExpressions());
    return NullDefaults.map(a.getMatchLabels()).equals(NullDefaults.map(b.getMatchLabels()))
        && ours.size() == theirs.size()
        && IntStream.range(0, ours.size()).allMatch(i -> same(ours.get(i), theirs.get(i)));
  }

  private static boolean same(LabelSelectorRequirement left, LabelSelectorRequirement right) {
    return NullDefaults.text(left.getKey()).equals(NullDefaults.text(right.getKey()))
        && NullDefaults.text(left.getOperator()).equals(NullDefaults.text(right.getOperator()))
        && NullDefaults.list(left.getValues()).equals(NullDefaults.list(right.getValues()));
  }
}
