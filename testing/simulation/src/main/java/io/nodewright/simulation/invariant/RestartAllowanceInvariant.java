package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.util.Map;

/// Invariant `V-restarts`: the operator fails an interrupt Job only once the Job has used up its
/// allowed number of restarts.
final class RestartAllowanceInvariant implements Invariant {

  @Override
  public String id() {
    return "V-restarts";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (change.kind() != Kind.JOB
        || !CheckContext.byOperator(change)
        || !(change.before() instanceof Job before)
        || !(change.after() instanceof Job after)) {
      return;
    }
    Map<String, String> now = NullDefaults.map(after.getMetadata().getAnnotations());
    String count = now.get(Keys.RESTART_LIMIT_EXCEEDED);
    if (count == null
        || NullDefaults.map(before.getMetadata().getAnnotations())
            .containsKey(Keys.RESTART_LIMIT_EXCEEDED)) {
      return;
    }
    findings.checked(id());
    String allowance = NullDefaults.text(now.get(Keys.RESTART_ALLOWANCE));
    if (allowance.isEmpty() || Integer.parseInt(count) < Integer.parseInt(allowance)) {
      findings.violated(
          id(),
          context.at(),
          "%s is failed after %s restarts of %s".formatted(change.name(), count, allowance));
    }
  }
}
