package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.simulation.operator.ClientNames;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Invariant `V-record-first`: a stage is recorded on the Node as unfinished before its Job is
/// created.
final class RecordBeforeJobInvariant implements Invariant {

  private final Map<String, LastWrite> written = new HashMap<>();

  @Override
  public String id() {
    return "V-record-first";
  }

  @Override
  public void changed(CheckContext context, Change<?> change, Findings findings) {
    if (change.kind() == Kind.NODE && CheckContext.byOperator(change)) {
      written.put(change.name(), new LastWrite(ClientNames.process(change.who()), change.at()));
    }
    Optional<JobFacts> job = context.createdJob(change);
    if (job.isEmpty() || !CheckContext.byOperator(change)) {
      return;
    }
    JobKey key = job.get().key();
    Node node = context.state().nodes().get(key.node());
    if (node == null
        || !context.knewLatest("Node", key.node())
        || ofOtherLeader(key.node(), ClientNames.process(change.who()), context)) {
      return;
    }
    findings.checked(id());
    PackageRecord entry = context.state().entries(node, key.nodeWright()).get(key.ref());
    if (entry == null || entry.stage() != key.stage() || !entry.state().open()) {
      findings.violated(
          id(),
          context.at(),
          "%s is created while %s records %s of %s"
              .formatted(
                  change.name(),
                  key.node(),
                  entry == null
                      ? "nothing"
                      : "(%s, %s)".formatted(entry.stage().word(), entry.state().word()),
                  key.ref()));
    }
  }

  /// Whether another operator process wrote the Node so recently that this one may not know yet.
  private boolean ofOtherLeader(String node, String process, CheckContext context) {
    LastWrite last = written.get(node);
    return last != null && !last.process.equals(process) && context.mayBeUnknown(last.at);
  }

  private record LastWrite(String process, Instant at) {}
}
