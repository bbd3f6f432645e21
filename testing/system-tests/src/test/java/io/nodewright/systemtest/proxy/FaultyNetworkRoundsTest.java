package io.nodewright.systemtest.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.nodewright.systemtest.proxy.NetworkFaults.Fault;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Rounds of user actions behind a faulty network. A round is a config edit, a rerun and the expiry
/// of the Jobs, in a seeded order, and then a deletion and a new install under the same name.
///
/// The system properties `proxy.rounds`, `proxy.parallel` and `proxy.seed` set the total number of
/// rounds, the number of NodeWrights that share them, and the seed.
@Tag("slow")
@Tag("sandbox")
class FaultyNetworkRoundsTest {
  private static final int ROUNDS = Integer.getInteger("proxy.rounds", 100);
  private static final int PARALLEL = Math.min(ROUNDS, Integer.getInteger("proxy.parallel", 20));

  /// From this many rounds on, even the rarest fault is all but certain.
  private static final int ROUNDS_FOR_EVERY_FAULT = 50;

  private final AtomicInteger roundsStarted = new AtomicInteger();

  @Test
  @Timeout(value = 60, unit = TimeUnit.MINUTES)
  void everyNodeWrightCompletesEveryRoundWithoutARestart() throws Exception {
    try (ProxiedCluster cluster = new ProxiedCluster(PARALLEL);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      CompletionService<Integer> users = new ExecutorCompletionService<>(threads);
      for (int i = 0; i < PARALLEL; i++) {
        int user = i;
        var _ = users.submit(() -> runRounds(cluster, user), user);
      }
      try {
        for (int i = 0; i < PARALLEL; i++) {
          users.take().get();
        }
      } finally {
        cluster.cancelWaits();
        System.out.println("faults: " + cluster.faults().counts());
      }
      if (ROUNDS >= ROUNDS_FOR_EVERY_FAULT) {
        assertEquals(EnumSet.allOf(Fault.class), cluster.faults().counts().keySet());
      }
    }
  }

  private void runRounds(ProxiedCluster cluster, int user) {
    Random random = new Random(ProxiedCluster.SEED * PARALLEL + user);
    OneNodeRollout rollout = new OneNodeRollout(cluster, "rounds-" + user, "hollow-" + user);
    List<Runnable> actions =
        new ArrayList<>(List.of(rollout::edit, rollout::rerun, rollout::expireJobs));
    rollout.install();
    for (int round; (round = roundsStarted.incrementAndGet()) <= ROUNDS; ) {
      Collections.shuffle(actions, random);
      actions.forEach(Runnable::run);
      rollout.recreate();
      System.out.printf("round %d of %d is complete%n", round, ROUNDS);
    }
  }
}
