package io.nodewright.operator;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.controller.Controller;
import io.nodewright.controller.ControllerSettings;
import io.nodewright.controller.cache.Caches;
import io.nodewright.controller.port.SystemScheduler;
import io.nodewright.controller.port.WriteFence;
import io.nodewright.controller.reconcile.ReconcileHooks;
import io.nodewright.engine.Decision;
import io.nodewright.engine.Engine;
import io.nodewright.engine.snapshot.FleetSnapshot;
import io.nodewright.operator.adapter.Fabric8Api;
import io.nodewright.operator.admission.AdmissionContext;
import io.nodewright.operator.admission.Webhooks;
import io.nodewright.operator.certificates.CertificateIdentity;
import io.nodewright.operator.certificates.CertificateRotationTiming;
import io.nodewright.operator.checks.HealthChecks;
import io.nodewright.operator.connection.Connection;
import io.nodewright.operator.health.Probes;
import io.nodewright.operator.leadership.FencedClient;
import io.nodewright.operator.leadership.LeaderElection;
import io.nodewright.operator.leadership.Leadership;
import io.nodewright.operator.legacy.Migration;
import io.nodewright.operator.legacy.MigrationContext;
import io.nodewright.operator.metrics.MetricsServer;
import io.nodewright.operator.metrics.OperatorMetrics;
import io.nodewright.operator.metrics.RequestCounter;
import io.nodewright.operator.permissions.PermissionCheck;
import io.nodewright.operator.settings.ListenAddress;
import io.nodewright.operator.settings.OperatorSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// All parts of one running operator, wired together.
final class OperatorProcess {

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

  /// How long admission requests are still served after shutdown begins.
  private static final Duration WEBHOOK_DRAIN_TIME = Duration.ofSeconds(3);

  /// Below the kubelet's 3 s probe timeout, so that our response can still name the failed check.
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

  /// Short enough to end a stall of the virtual threads before the leader loses its Lease.
  private static final Duration STALL_TIMEOUT = Duration.ofSeconds(2);

  private static final Logger LOG = LoggerFactory.getLogger(OperatorProcess.class);

  private final OperatorSettings settings;
  private final KubernetesClient client;
  private final SystemScheduler scheduler = new SystemScheduler();
  private final KubernetesClient probeClient;
  private final RequestCounter requests = new RequestCounter();
  private final OperatorMetrics metrics;
  private final WriteFence fence;
  private final Fabric8Api api;
  private final Controller controller;
  private final Migration migration;
  private final LeaderElection election;
  private final EtcdRestoreDetector restore = new EtcdRestoreDetector();
  private volatile @Nullable Webhooks webhooks;
  private final AtomicBoolean started = new AtomicBoolean();
  private final AtomicBoolean stopping = new AtomicBoolean();

  /// Wires the components without starting them or sending any request.
  OperatorProcess(OperatorSettings settings) {
    this.settings = settings;
    String instance = instance();
    client = Connection.open(requests);
    probeClient = Connection.withTimeout(client, PROBE_TIMEOUT);
    fence =
        settings.leaderElection()
            ? WriteFence.closed(System::nanoTime, Leadership.RENEW_DEADLINE)
            : WriteFence.open();
    FencedClient writes = new FencedClient(client, fence);
    api = new Fabric8Api(client, writes);
    controller =
        new Controller(
            api,
            scheduler,
            fence,
            new ControllerSettings(
                settings.engine(),
                settings.jobs(),
                settings.packageServiceAccount(),
                instance,
                settings.stallTimeout(),
                Engine.MAX_BACKLOG),
            new Engine()::decide,
            new HealthChecks(settings.prometheus()),
            new Hooks());
    Caches caches = controller.caches();
    metrics =
        new OperatorMetrics(
            settings.publishLegacyMetrics(),
            fence::isOpen,
            name -> caches.nodeWrights().view(name).isPresent(),
            Leadership.LEASE,
            requests);
    migration =
        new Migration(
            new MigrationContext(
                client,
                writes,
                caches,
                settings,
                instance,
                controller::active,
                controller::enqueueAll));
    controller.queueDepths().forEach(metrics::watchQueue);
    metrics.watchCacheCorrections(controller::cacheCorrections);
    metrics.watchPolicies(controller::maintenancePolicies);
    election = election(instance);
  }

  /// Starts all components, and returns when the caches have synced.
  ///
  /// @throws IOException if a port cannot be bound
  void start() throws IOException {
    CarrierWatchdog.start(STALL_TIMEOUT);
    PermissionCheck.begin(client, settings);
    webhooks = serveWebhooks();
    serveProbes();
    CompletableFuture<Void> listed = controller.startWatches();
    serveMetrics(); // before the election, so a replica whose port is taken never leads
    election.start();
    if (!settings.leaderElection()) {
      scheduler.spawn(() -> restore.poll(probeClient, settings.namespace(), scheduler));
    }
    migration.start();
    listed.join();
    new ClockSync(probeClient, scheduler).run(); // before the first reconcile
    started.set(true);
    controller.cachesSynced();
    new BackgroundLoops(settings, controller, api, fence, scheduler).start(metrics.deliveries());
    HeapTrimmer.start(scheduler);
    RuntimeVersionLogger.log();
    Thread.ofVirtual().start(() -> ClusterVersion.check(client));
  }

  /// Blocks until etcd has been restored to an earlier revision. The process must then exit.
  void awaitEtcdRestore() throws InterruptedException {
    restore.await();
    fence.close();
  }

  /// Shuts down in order: stops reconciling, waits for requests in flight, and releases the lease.
  void stop() {
    stopping.set(true);
    LOG.info("stopping");
    Instant drained = Instant.now().plus(WEBHOOK_DRAIN_TIME);
    Webhooks serving = webhooks;
    if (serving != null) {
      serving.drain();
    }
    try {
      controller.stop(STOP_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    scheduler.close();
    migration.close();
    election.close();
    if (serving != null) {
      closeAt(drained, serving);
    }
  }

  /// Delays closing the webhooks, because API servers keep calling this replica until they see that
  /// its endpoint is gone.
  private static void closeAt(Instant when, Webhooks serving) {
    try {
      Thread.sleep(Duration.between(Instant.now(), when));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    serving.close();
  }

  private @Nullable Webhooks serveWebhooks() throws IOException {
    return switch (settings.webhookListen()) {
      case ListenAddress.Disabled _ -> null;
      case ListenAddress.HostPort at ->
          settings.webhooks()
              ? new Webhooks(
                  at,
                  client,
                  CertificateIdentity.of(
                      settings.namespace(),
                      settings.webhookSecret(),
                      settings.webhookService(),
                      settings.clusterDomain(),
                      settings.legacyEnabled()),
                  CertificateRotationTiming.STANDARD,
                  settings.certificateSource(),
                  new AdmissionContext(
                      () -> controller.caches().nodes().views().values(),
                      settings.engine(),
                      new HealthChecks(settings.prometheus()),
                      settings.alertmanager().configured()))
              : null;
    };
  }

  /// False during shutdown, so that this replica gets no new admission requests.
  private boolean webhooksReady() {
    Webhooks serving = webhooks;
    return serving == null || (serving.ready() && !stopping.get());
  }

  private LeaderElection election(String instance) {
    return settings.leaderElection()
        ? new Leadership(
            // Its own connection: in a busy shared pool, a renewal would need a TLS handshake.
            Connection.open(requests),
            settings.namespace(),
            instance + "_" + UUID.randomUUID(),
            fence,
            () -> !restore.detected() && controller.healthy(),
            this::startedLeading,
            restore::observe)
        : LeaderElection.disabled(this::startedLeading);
  }

  private void startedLeading() {
    metrics.startedLeading();
    controller.startedLeading();
  }

  private void serveProbes() throws IOException {
    new Probes(
        settings.probes(),
        new TreeMap<>(Map.of("pass", controller::healthy)),
        new TreeMap<>(
            Map.of(
                "api-server",
                this::apiServerReachable,
                "informers",
                started::get,
                "webhooks",
                this::webhooksReady)));
  }

  private void serveMetrics() throws IOException {
    switch (settings.metrics()) {
      case ListenAddress.Disabled _ -> {}
      case ListenAddress.HostPort at -> {
        metrics.watchJvm();
        new MetricsServer(at, metrics, probeClient);
      }
    }
  }

  private boolean apiServerReachable() {
    try {
      return !probeClient.raw("/version").isEmpty();
    } catch (KubernetesClientException e) {
      return false;
    }
  }

  /// The pod's name, taken from its hostname; never empty.
  private static String instance() {
    String name = System.getenv().getOrDefault("HOSTNAME", "");
    if (!name.isEmpty()) {
      return name;
    }
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (IOException e) {
      return "nodewright-operator";
    }
  }

  /// Lets the Skyhook migration delay reconciles and exclude nodes, and passes the result of each
  /// reconcile to the metrics.
  private final class Hooks implements ReconcileHooks {
    @Override
    public Optional<Duration> delay(String nodeWright) {
      return migration.mayReconcile(nodeWright) ? Optional.empty() : Optional.of(Migration.RECHECK);
    }

    @Override
    public SortedMap<String, String> busyNodes(
        String nodeWright, SortedMap<String, String> inProgress) {
      return migration.withOccupiedNodes(inProgress);
    }

    @Override
    public void decided(FleetSnapshot snapshot, Decision decision) {
      metrics.decided(snapshot, decision);
    }

    @Override
    public void reconciled(Duration took) {
      metrics.recordReconcile(took);
    }
  }
}
