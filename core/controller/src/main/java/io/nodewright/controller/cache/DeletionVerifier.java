package io.nodewright.controller.cache;

import io.nodewright.api.job.OwnedAttempt;
import io.nodewright.api.seen.LiveReadRequests;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Ref;
import io.nodewright.engine.lifecycle.JobFacts;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.function.Supplier;

/// Verifies with a live read that an object which left its watch has been deleted.
public final class DeletionVerifier implements LiveReadRequests {

  private final KubeApi api;
  private final String namespace;
  private final LiveReadQueue liveReads;
  private final JobReads jobs;
  private final Supplier<Caches> caches;

  public DeletionVerifier(
      KubeApi api, String namespace, LiveReadQueue liveReads, Supplier<Caches> caches) {
    this.api = api;
    this.namespace = namespace;
    this.liveReads = liveReads;
    this.jobs = new JobReads(api, namespace, caches);
    this.caches = caches;
  }

  @Override
  public void nodeWright(NodeWrightView lost) {
    liveReads.submit(
        () -> caches.get().nodeWrights().refresh(api, Ref.nodeWright(lost.name()), lost.uid()));
  }

  @Override
  public void job(JobFacts lost) {
    liveReads.submit(() -> jobs.reread(lost));
  }

  @Override
  public void attempt(OwnedAttempt lost) {
    String name = lost.attempt().pod();
    liveReads.submit(
        () -> caches.get().attempts().refresh(api, Ref.pod(namespace, name), lost.attempt().uid()));
  }
}
