package io.nodewright.operator.legacy;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.nodewright.api.legacy.LegacyKind;
import io.nodewright.operator.adapter.OperatorSdk;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Runs a [MirrorReconciler] for each legacy kind that the cluster serves.
final class MirrorReconcilerRunner implements AutoCloseable {

  private final Set<LegacyKind> kinds;
  private final MirrorReconciler.SkyhookMirrorReconciler skyhooks;
  private final MirrorReconciler.PolicyMirrorReconciler policies;
  private final AtomicBoolean watchEnded = new AtomicBoolean();
  private final @Nullable Operator framework;

  /// Starts a reconciler for each kind, and returns once they have listed their legacy objects.
  MirrorReconcilerRunner(MigrationContext context, Set<LegacyKind> kinds) {
    this.kinds = Set.copyOf(kinds);
    skyhooks = new MirrorReconciler.SkyhookMirrorReconciler(context);
    policies = new MirrorReconciler.PolicyMirrorReconciler(context);
    // Probe each kind, so that a missing RBAC permission fails with the API server's own message.
    kinds.forEach(kind -> context.client().raw(kind.path() + "?limit=1"));
    framework = kinds.isEmpty() ? null : start(context.client());
  }

  /// Asks API discovery which legacy CRDs are installed.
  static Set<LegacyKind> served(MigrationContext context) {
    return context.read("/apis/" + LegacyKind.API_VERSION).stream()
        .flatMap(group -> group.path("resources").valueStream())
        .flatMap(resource -> LegacyKind.named(resource.path("kind").stringValue("")).stream())
        .collect(Collectors.toSet());
  }

  boolean watches(Set<LegacyKind> served) {
    return kinds.equals(served) && !watchEnded.get();
  }

  boolean servesSkyhooks() {
    return kinds.contains(LegacyKind.SKYHOOK);
  }

  /// Whether any legacy object is still waiting to be mirrored.
  boolean pending() {
    return skyhooks.pending() || policies.pending();
  }

  /// The `status.status` of each Skyhook that is not being deleted, keyed by Skyhook name.
  Map<String, String> skyhookStatuses() {
    return skyhooks.sources().stream()
        .collect(
            Collectors.toMap(each -> each.getMetadata().getName(), LegacyObject::rolloutStatus));
  }

  @Override
  public void close() {
    if (framework != null) {
      framework.stop();
    }
  }

  private Operator start(KubernetesClient client) {
    Operator operator =
        new Operator(
            settings ->
                settings
                    .withKubernetesClient(client)
                    .withCloseClientOnStop(false)
                    .withExecutorService(
                        Executors.newSingleThreadExecutor(
                            Thread.ofVirtual().name("mirror").factory()))
                    // Replace the SDK's default handler, which exits the process.
                    .withInformerStoppedHandler((_, _) -> watchEnded.set(true))
                    .withReconciliationTerminationTimeout(Duration.ofSeconds(1))
                    .checkingCRDAndValidateLocalModel(false));
    if (kinds.contains(LegacyKind.POLICY)) {
      policies.register(operator);
    }
    if (servesSkyhooks()) {
      skyhooks.register(operator);
    }
    OperatorSdk.start(operator);
    return operator;
  }
}
