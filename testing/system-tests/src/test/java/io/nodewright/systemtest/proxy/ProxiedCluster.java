package io.nodewright.systemtest.proxy;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.nodewright.sandbox.ChartRelease;
import io.nodewright.sandbox.OperatorProcess;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.TestFolder;
import io.nodewright.sandbox.TestSandboxes;
import io.nodewright.sandbox.hollow.HollowStep;
import io.nodewright.sandbox.process.Await;
import io.nodewright.sandbox.process.LogTail;
import io.nodewright.systemtest.metrics.MetricsReaderAccount;
import io.nodewright.systemtest.metrics.Scraper;
import io.nodewright.systemtest.rollout.StepCounts;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/// Hollow nodes, and the chart's operator behind a [FaultyProxy]. The test's own client and the
/// kubelets bypass the proxy.
final class ProxiedCluster implements AutoCloseable {

  /// Seeds the faults and the order of the users' actions.
  static final long SEED = Long.getLong("proxy.seed", 1);

  /// The steps of a package with this image never finish.
  static final String ENDLESS_IMAGE = "nodewright.local/endless";

  /// Shorter than the operator's resync interval, which would hide a lost wake-up.
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static final Duration POLL = Duration.ofMillis(400);

  private final TestFolder folder = new TestFolder();
  private final StepCounts steps = new StepCounts(Duration.ZERO);
  private final NetworkFaults faults = new NetworkFaults(SEED);
  private final Sandbox sandbox;
  private final FaultyProxy proxy;
  private final ChartRelease release;
  private final OperatorProcess operator;
  private final String metricsToken;
  private volatile boolean cancelled;

  /// @param values chart values, as for `helm --set`
  ProxiedCluster(int nodes, String... values) throws IOException, GeneralSecurityException {
    SandboxOptions options = SandboxOptions.in(folder.path()).withHollowNodes(nodes);
    HollowStep.Rule rule =
        (pod, container, attempt) ->
            container.getImage().startsWith(ENDLESS_IMAGE)
                ? new HollowStep(Duration.ofDays(1), 0)
                : steps.of(pod, container, attempt);
    sandbox = TestSandboxes.startForOperator(options.withHollow(rule, options.hollowReporting()));
    proxy = new FaultyProxy(sandbox, faults);
    metricsToken = MetricsReaderAccount.token(sandbox);
    List<String> all = new ArrayList<>(List.of(values));
    all.add("metrics.addServiceAccountBinding=true");
    release = ChartRelease.install(sandbox, all).through(proxy.url());
    operator = release.startOperator();
  }

  KubernetesClient client() {
    return sandbox.client();
  }

  FaultyProxy proxy() {
    return proxy;
  }

  NetworkFaults faults() {
    return faults;
  }

  StepCounts steps() {
    return steps;
  }

  OperatorProcess operator() {
    return operator;
  }

  /// Starts a second replica behind the same proxy, and waits until it is ready.
  OperatorProcess startStandby() throws IOException {
    OperatorProcess standby = release.startReplica("standby");
    until("the standby is ready", standby::ready);
    return standby;
  }

  void apply(String yaml) {
    sandbox.apply(yaml);
  }

  /// Deletes an object, and returns as soon as it is gone.
  void delete(Resource<? extends HasMetadata> object) {
    String name = object.require().getMetadata().getName();
    object.delete();
    until(name + " is deleted", TIMEOUT, Duration.ofMillis(100), () -> object.get() == null);
  }

  /// Waits for a condition. Fails at once if the operator exits, because nothing restarts it.
  void until(String what, BooleanSupplier holds) {
    until(what, TIMEOUT, holds);
  }

  void until(String what, Duration bound, BooleanSupplier holds) {
    until(what, bound, POLL, holds);
  }

  /// Ends the waits of other threads. An interrupt would make each of them collect diagnostics.
  void cancelWaits() {
    cancelled = true;
  }

  /// Waits for a successful scrape whose lines satisfy `holds`.
  void untilMetrics(String what, Predicate<List<String>> holds) throws GeneralSecurityException {
    try (Scraper scraper = new Scraper(operator.metricsAddress())) {
      until(
          what,
          () -> {
            Scraper.Response response = scraper.scrape(metricsToken);
            return response.status() == 200 && holds.test(response.body().lines().toList());
          });
    }
  }

  private void until(String what, Duration bound, Duration poll, BooleanSupplier holds) {
    Await.until(
        "%s (proxy.seed=%d)".formatted(what, SEED),
        bound,
        poll,
        () -> {
          assertFalse(cancelled, "cancelled");
          assertTrue(
              operator.alive(), () -> "the operator exited:\n" + LogTail.of(operator.log(), 8000));
          return holds.getAsBoolean();
        });
  }

  @Override
  public void close() throws IOException {
    try (folder;
        sandbox;
        proxy) {
      operator.close();
    }
  }
}
