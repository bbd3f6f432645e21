package io.nodewright.controller.action;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.nodewright.api.job.JobViews;
import io.nodewright.api.job.Owner;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.Ref;
import io.nodewright.engine.action.Action;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.engine.snapshot.Refusal;

/// Checks whether another owner's object still has the name that our Job or ConfigMap needs.
final class NameConflicts {

  private final KubeApi api;
  private final RejectedCreates refusals;
  private final String namespace;

  NameConflicts(KubeApi api, RejectedCreates refusals, String namespace) {
    this.api = api;
    this.refusals = refusals;
    this.namespace = namespace;
  }

  Outcome check(Action.LookAtName check) {
    Refusal refusal = check.refusal();
    NodeWrightView owner = check.nodeWright();
    Ref<?> ref =
        refusal.ofJob()
            ? Ref.job(namespace, refusal.objectName())
            : Ref.configMap(namespace, refusal.objectName());
    if (api.get(ref).map(found -> available(found, owner)).orElse(true)) {
      refusals.clear(refusal.key());
    } else {
      refusals.record(refusal.key(), refusal.kind(), refusal.object(), refusal.message());
    }
    return Outcome.DONE;
  }

  private static boolean available(HasMetadata found, NodeWrightView owner) {
    return new Owner(owner.name(), owner.uid()).mayHave(found)
        || (found instanceof Job job && JobViews.finishedOrphan(job, owner.name()));
  }
}
