package io.nodewright.operator.adapter;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.controller.Controller;
import io.nodewright.controller.port.KubeApi;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Drives the controller with the Java Operator SDK, which watches NodeWrights, runs reconciles on
/// one thread and keeps their requeue timers. The SDK's finalizers, leader election and retries are
/// not used.
public final class ReconcileLoop {
  private final Operator framework;

  /// Configures the SDK. No request is sent before [#start].
  public ReconcileLoop(KubernetesClient client, Controller controller) {
    ExecutorService executor =
        Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("pass").factory());
    framework =
        new Operator(
            settings ->
                settings
                    .withKubernetesClient(client)
                    .withCloseClientOnStop(false)
                    .withExecutorService(executor)
                    .withStopOnInformerErrorDuringStartup(false)
                    .withCacheSyncTimeout(Duration.ofMinutes(1))
                    .withReconciliationTerminationTimeout(Duration.ofSeconds(1))
                    .checkingCRDAndValidateLocalModel(false));
    SimpleInboundEventSource<NodeWright> requests = new SimpleInboundEventSource<>("work-queue");
    controller.connect(name -> requests.propagateEvent(new ResourceID(name)), executor);
    framework.register(
        new ControllerReconciler(controller, requests),
        settings ->
            settings
                .withName("nodewright")
                // The SDK needs these two settings to deliver annotation edits and deletions.
                .withGenerationAware(false)
                .withTriggerReconcilerOnAllEvents(true)
                // Ignore update events here. The controller's cache enqueues updates, because it
                // can recognize those that the operator's own writes caused.
                .withOnUpdateFilter((_, _) -> false)
                .withItemStore(controller.caches().nodeWrights())
                .withInformerListLimit(KubeApi.PAGE_SIZE));
  }

  /// Starts reconciling, and returns when the NodeWrights have been listed.
  public void start() {
    OperatorSdk.start(framework);
  }

  private record ControllerReconciler(
      Controller controller, SimpleInboundEventSource<NodeWright> requests)
      implements Reconciler<NodeWright> {
    @Override
    public List<EventSource<?, NodeWright>> prepareEventSources(
        EventSourceContext<NodeWright> context) {
      return List.of(requests);
    }

    /// @param stub has only metadata; the controller reads the rest from its cache
    @Override
    public UpdateControl<NodeWright> reconcile(NodeWright stub, Context<NodeWright> context) {
      UpdateControl<NodeWright> result = UpdateControl.noUpdate();
      if (!context.isPrimaryResourceDeleted()) {
        controller.reconcile(stub.getMetadata().getName()).ifPresent(result::rescheduleAfter);
      }
      return result;
    }
  }
}
