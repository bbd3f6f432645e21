package io.nodewright.simulation.invariant;

import io.fabric8.kubernetes.api.model.Node;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.lifecycle.JobKey;
import io.nodewright.engine.lifecycle.PackageRecord;
import io.nodewright.simulation.operator.Writer;
import io.nodewright.simulation.server.Change;
import io.nodewright.simulation.server.Kind;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// V-record-first: a stage is recorded on the Node as unfinished before its Job is created.
final class EntryBeforeJob implements Invariant {

  private final Map<String, Written> written = new HashMap<>();

  @Override
  public String id() {
    return "V-record-first";
  }

  @Override
  public void changed(Moment moment, Change<?> change, Findings findings) {
    if (change.kind() == Kind.NODE && Moment.byOperator(change)) {
      written.put(change.name(), new Written(Writer.process(change.who()), change.at()));
    }
    Optional<JobFacts> job = moment.createdJob(change);
    if (job.isEmpty() || !Moment.byOperator(change)) {
      return;
    }
    JobKey key = job.get().key();
    Node node = moment.state().nodes().get(key.node());
    if (node == null
        || !moment.knewLatest("Node", key.node())
        || ofOtherLeader(key.node(), Writer.process(change.who()), moment)) {
      return;
    }
    findings.checked(id());
    PackageRecord entry = moment.state().entries(node, key.nodeWright()).get(key.ref());
    if (entry == null || entry.stage() != key.stage() || !entry.state().open()) {
      findings.violated(
          id(),
          moment.at(),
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

  /// Another operator process's write arrives through the watch, so it may not have been seen yet.
  private boolean ofOtherLeader(String node, String process, Moment moment) {
    Written last = written.get(node);
    return last != null && !last.process.equals(process) && moment.mayBeUnknown(last.at);
  }

  /// The operator's last write to a node.
  private record Written(String process, Instant at) {}
}
