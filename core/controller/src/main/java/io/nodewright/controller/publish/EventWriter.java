package io.nodewright.controller.publish;

import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.api.model.events.v1.EventBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.Utf8;
import io.nodewright.controller.port.KubeApi;
import io.nodewright.controller.port.NotLeaderException;
import io.nodewright.controller.port.RequestFailure;
import io.nodewright.controller.port.Scheduler;
import io.nodewright.controller.port.TokenBucket;
import io.nodewright.engine.action.Action;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes `events.k8s.io/v1` events to the `default` namespace. One background task drains a queue,
/// so callers never wait.
public final class EventWriter {

  private static final Duration RETRY = Duration.ofSeconds(5);

  /// Events have their own rate limit, a third of the limit for the rollout's requests.
  private static final double PER_SECOND = 100;

  private static final double BURST = 200;

  /// The API server's limit in UTF-8 bytes. It rejects the whole event if a field is too long.
  private static final int MAX_NOTE_BYTES = 1_024;

  private static final int MAX_INSTANCE_BYTES = 128;
  private static final int MAX_NAME_BYTES = 253;

  /// Trailing characters that would make a truncated object name invalid.
  private static final Pattern TRAILING_SEPARATORS = Pattern.compile("[-.]+$");

  private static final String NAMESPACE = "default";
  private static final DateTimeFormatter MICROS =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);
  private static final Logger LOG = LoggerFactory.getLogger(EventWriter.class);

  private final KubeApi api;
  private final String instance;
  private final EventBuffer queue = new EventBuffer();
  private final EventAggregator aggregator;
  private final TokenBucket budget;
  private final EventDeduplicator repeats = new EventDeduplicator();

  private final LongSupplier unique;
  private final Scheduler scheduler;
  private final AtomicBoolean draining = new AtomicBoolean();

  /// @param instance the events' `reportingInstance`
  public EventWriter(KubeApi api, Scheduler scheduler, String instance) {
    this.api = api;
    this.instance = instance;
    AtomicLong counter = new AtomicLong(scheduler.millis() << 16);
    this.unique = counter::getAndIncrement;
    this.scheduler = scheduler;
    this.aggregator = new EventAggregator(scheduler, this::enqueue);
    this.budget = new TokenBucket(scheduler::nanoTime, PER_SECOND, BURST);
  }

  public void record(Action.Event event) {
    aggregator.add(event);
  }

  private void enqueue(Action.Event event) {
    queue.add(event);
    startDraining();
  }

  /// How many events wait to be written.
  public int waiting() {
    return queue.size();
  }

  private void startDraining() {
    if (queue.size() > 0 && draining.compareAndSet(false, true)) {
      scheduler.spawn(this::drain);
    }
  }

  private void drain() {
    try {
      for (Action.Event event = queue.poll(); event != null; event = queue.poll()) {
        if (!repeats.repeats(event)) {
          for (long nanos = budget.take(); nanos > 0; nanos = budget.take()) {
            scheduler.sleep(Duration.ofNanos(nanos));
          }
          write(event);
        }
      }

    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      draining.set(false);
      startDraining(); // an event may have arrived since the last poll
    }
  }

  private void write(Action.Event event) throws InterruptedException {
    try {
      api.create(toKubernetesEvent(event, instance, unique.getAsLong()));
      repeats.recorded(event);
    } catch (NotLeaderException e) {
      failed(event, RequestFailure.NOT_LEADING);
    } catch (KubernetesClientException e) {
      failed(event, RequestFailure.of(e));
    }
  }

  /// Retries a warning event after a transient failure. Any other failure is only logged.
  private void failed(Action.Event event, RequestFailure failure) throws InterruptedException {
    if (event.warning() && failure.mayBeOverload()) {
      queue.add(event);
      scheduler.sleep(scheduler.jitter(RETRY));
      return;
    }
    (event.warning() ? LOG.atWarn() : LOG.atDebug())
        .addKeyValue("object", reference(event.regarding()).getName())
        .addKeyValue("event", event.note())
        .addKeyValue("error", failure.message())
        .log("failed to record an event");
  }

  /// Builds the Kubernetes Event, truncating fields to the API server's limits.
  static Event toKubernetesEvent(Action.Event event, String instance, long unique) {
    ObjectReference regarding = reference(event.regarding());
    String suffix = "." + Long.toHexString(unique);
    String subject = regarding.getName();
    String name =
        TRAILING_SEPARATORS
                .matcher(Utf8.cut(subject, MAX_NAME_BYTES - suffix.length()))
                .replaceAll("")
            + suffix;
    EventBuilder stored =
        new EventBuilder()
            .withNewMetadata()
            .withName(name)
            .withNamespace(NAMESPACE)
            .endMetadata()
            .withEventTime(new MicroTime(MICROS.format(event.at())))
            .withReportingController(Keys.REPORTING_CONTROLLER)
            .withReportingInstance(Utf8.cut(instance, MAX_INSTANCE_BYTES))
            .withAction(event.action())
            .withReason(event.reason())
            .withType(event.warning() ? "Warning" : "Normal")
            .withNote(Utf8.shorten(event.note(), MAX_NOTE_BYTES))
            .withRegarding(regarding);
    return switch (event.related()) {
      case Action.Subject.Nobody _ -> stored.build();
      case Action.Subject.OfNode _,
          Action.Subject.OfNodeWright _,
          Action.Subject.OfMaintenancePolicy _ ->
          stored.withRelated(reference(event.related())).build();
    };
  }

  private static ObjectReference reference(Action.Subject subject) {
    return switch (subject) {
      case Action.Subject.OfNode(String name, String uid) ->
          new ObjectReferenceBuilder()
              .withApiVersion("v1")
              .withKind("Node")
              .withName(name)
              .withUid(uid)
              .build();
      case Action.Subject.OfNodeWright(String name, String uid) ->
          new ObjectReferenceBuilder()
              .withApiVersion(Keys.GROUP_VERSION)
              .withKind("NodeWright")
              .withName(name)
              .withUid(uid)
              .build();
      case Action.Subject.OfMaintenancePolicy(String name, String uid) ->
          new ObjectReferenceBuilder()
              .withApiVersion(Keys.GROUP_VERSION)
              .withKind("MaintenancePolicy")
              .withName(name)
              .withUid(uid)
              .build();
      case Action.Subject.Nobody _ ->
          throw new IllegalStateException("an event must refer to an object");
    };
  }
}
