package io.nodewright.operator.legacy;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.MicroTime;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.events.v1.EventBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.Utf8;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.controller.port.NotLeaderException;
import io.nodewright.engine.action.EventType;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs a migration step and records it as a Kubernetes Event, on a Skyhook API object or a
/// NodeWright.
record MigrationEvents(MigrationContext context) {

  private static final Logger LOG = LoggerFactory.getLogger(MigrationEvents.class);
  private static final int MAX_NOTE_BYTES = 1024;
  private static final DateTimeFormatter MICROSECONDS =
      new DateTimeFormatterBuilder().appendInstant(6).toFormatter(Locale.ROOT);

  void mirrorFailed(LegacyObject source, String note) {
    LOG.atWarn()
        .addKeyValue("kind", source.getKind())
        .addKeyValue("object", source.getMetadata().getName())
        .log(note);
    record(source, EventType.MIRROR_FAILED, note);
  }

  void progress(NodeWright nodeWright, EventType type, String note) {
    LOG.atInfo().addKeyValue("nodewright", nodeWright.getMetadata().getName()).log(note);
    record(nodeWright, type, note);
  }

  private void record(HasMetadata object, EventType type, String note) {
    ObjectMeta meta = object.getMetadata();
    EventBuilder event =
        new EventBuilder()
            .withType(type.warning() ? "Warning" : "Normal")
            .withReason(type.reason())
            .withAction(type.action())
            .withNewMetadata()
            .withGenerateName(meta.getName() + "-")
            .withNamespace("default")
            .endMetadata()
            .withEventTime(new MicroTime(MICROSECONDS.format(Instant.now())))
            .withReportingController(Keys.REPORTING_CONTROLLER)
            .withReportingInstance(context.instance())
            .withNote(Utf8.shorten(note, MAX_NOTE_BYTES))
            .withRegarding(
                new ObjectReferenceBuilder()
                    .withApiVersion(object.getApiVersion())
                    .withKind(object.getKind())
                    .withName(meta.getName())
                    .withUid(meta.getUid())
                    .build());
    try {
      context.writes().forWrite().resource(event.build()).create();
    } catch (NotLeaderException | KubernetesClientException e) {
      LOG.atDebug().addKeyValue("error", e.getMessage()).log("Failed to record an event");
    }
  }
}
