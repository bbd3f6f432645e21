package io.nodewright.engine.internal.plan.job;

import io.nodewright.engine.action.Action;
import io.nodewright.engine.internal.facts.NodeContext;
import io.nodewright.engine.internal.plan.work.NodePlanBuilder;
import io.nodewright.engine.lifecycle.JobFacts;
import java.time.Instant;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Postpones a TTL that a webhook gave a Job, which could remove it before its result is read.
public final class ForeignTtl {
  /// The same webhook may keep the Job from being updated, so the write is paced.
  private static final long RETRY_SECONDS = 30;

  private ForeignTtl() {}

  public static void postpone(NodeContext node, NodePlanBuilder work) {
    Stream.concat(node.ownJobs().stream(), node.ownInspections().stream())
        .filter(job -> job.hasTtl() && job.unfinished() && !job.processed() && work.relevant(job))
        .filter(job -> !job.notes().contains(Action.NoteOnJob.TTL_POSTPONED))
        .forEach(job -> postpone(job, node.context().now(), work));
  }

  private static void postpone(JobFacts job, Instant now, NodePlanBuilder work) {
    long period = now.getEpochSecond() / RETRY_SECONDS;
    String topic = "ttl " + job.uid();
    work.remember(topic, Long.toString(period));
    work.waitUntil(Instant.ofEpochSecond((period + 1) * RETRY_SECONDS));
    if (!work.remembered(topic, Long.toString(period))) {
      SortedSet<String> notes = new TreeSet<>(job.notes());
      notes.add(Action.NoteOnJob.TTL_POSTPONED);
      work.then(new Action.NoteOnJob(job, notes));
    }
  }
}
