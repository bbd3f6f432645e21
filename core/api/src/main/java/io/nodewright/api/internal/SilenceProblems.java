package io.nodewright.api.internal;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.nodewright.engine.maintenance.SilenceRule;
import java.util.ArrayList;
import java.util.List;

/// Checks the parts of `spec.silence` that the CRD's schema cannot.
public final class SilenceProblems {
  private SilenceProblems() {}

  public static List<String> of(SilenceRule rule) {
    List<String> problems = new ArrayList<>();
    if (rule.enabled() && !rule.maxDuration().isPositive()) {
      problems.add(
          "spec.silence.maxDuration: must be a positive duration in h, m or s; for example, \"1h\"");
    }
    for (int i = 0; i < rule.matchers().size(); i++) {
      SilenceRule.LabelMatcher matcher = rule.matchers().get(i);
      try {
        if (matcher.isRegex()) {
          Pattern.compile(matcher.value());
        }
      } catch (PatternSyntaxException e) {
        problems.add(
            "spec.silence.matchers[%d].value: \"%s\" is not an RE2 expression (%s); for example, \"Kube.*\""
                .formatted(i, matcher.value(), e.getDescription()));
      }
    }
    return problems;
  }
}
