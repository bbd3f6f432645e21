package io.nodewright.engine.internal.plan.job;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.internal.values.JobNotes;
import io.nodewright.engine.internal.values.JobNotes.Kind;
import io.nodewright.engine.lifecycle.JobFacts;
import java.time.Instant;
import java.util.stream.Stream;

/// Postpones a TTL that a webhook gave a Job, which could remove it before its result is read.
public final class ForeignTtl {
  /// The same webhook may keep the Job from being updated, so the write is paced.
  private static final long RETRY_SECONDS = 30;

  private ForeignTtl() {}

  public static void postpone(NodeContext node, NodePlanBuilder work) {
    Stream.concat(node.ownJobs().stream(), node.ownInspections().stream())
        .filter(job -> job.hasTtl() && job.unfinished() && !job.processed() && work.relevant(job))
        .filter(job -> !new JobNotes(job.notes()).has(Kind.TTL_POSTPONED))
        .forEach(job -> postpone(job, node.context().now(), work));
  }

  private static void postpone(JobFacts job, Instant now, NodePlanBuilder work) {
    long period = now.getEpochSecond() / RETRY_SECONDS;
    String topic = "ttl " + job.uid();
    work.remember(topic, Long.toString(period));
    work.waitUntil(Instant.ofEpochSecond((period + 1) * RETRY_SECONDS));
    if (!work.remembered(topic, Long.toString(period))) {
      work.then(
          new Action.NoteOnJob(job, new JobNotes(job.notes()).with(Kind.TTL_POSTPONED).lines()));
    }
  }
}
