package io.nodewright.systemtest.proxy;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.nodewright.operator.leadership.Leadership;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.process.Await;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Leader election between two replicas behind a faulty network.
@Tag("slow")
@Tag("sandbox")
class FaultyNetworkFailoverTest {

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  void eachStageRunsOnceThroughAHandoverADeletedLeaseAndAKill() throws Exception {
    try (ProxiedCluster cluster = new ProxiedCluster(1)) {
      Resource<Lease> lease =
          cluster
              .client()
              .leases()
              .inNamespace(OperatorProcess.NAMESPACE)
              .withName(Leadership.LEASE);
      OneNodeRollout rollout = new OneNodeRollout(cluster, "failover", "hollow-0");
      cluster.until("the first replica leads", () -> holds(lease, "operator"));
      try (OperatorProcess standby = cluster.startStandby()) {
        rollout.create();
        cluster.until("work has begun", () -> !rollout.runs().isEmpty());
        cluster.operator().close();
        // Not cluster.until, which requires the first replica to run.
        Await.until("the standby leads", Duration.ofMinutes(3), () -> holds(lease, "standby"));
        cluster.operator().restart();
        cluster.until("the first replica serves the webhooks again", cluster.operator()::ready);
        rollout.awaitComplete("a handover");

        lease.delete();
        rollout.rerun();
        rollout.recreate();

        // The first replica has followed the re-creation through its watches alone, unless it won
        // the new Lease.
        standby.kill();
        rollout.edit();
      }
    }
  }

  private static boolean holds(Resource<Lease> lease, String replica) {
    Lease stored = lease.get();
    return stored != null
        && String.valueOf(stored.getSpec().getHolderIdentity()).startsWith(replica + "_");
  }
}
