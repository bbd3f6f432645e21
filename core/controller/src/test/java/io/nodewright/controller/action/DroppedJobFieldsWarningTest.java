package io.nodewright.controller.action;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class DroppedJobFieldsWarningTest {

  private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
  private final Logger logger = (Logger) LoggerFactory.getLogger(DroppedJobFieldsWarning.class);
  private final DroppedJobFieldsWarning fields = new DroppedJobFieldsWarning();

  @BeforeEach
  void listen() {
    logged.start();
    logger.addAppender(logged);
    logger.setLevel(Level.WARN);
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(logged);
    logger.setLevel(null);
  }

  @Test
  @DisplayName("Job fields that the API server drops are logged only once")
  void droppedFieldsAreNamedOnce() {
    Job stripped =
        new JobBuilder(intactJob())
            .editSpec()
            .withPodFailurePolicy(null)
            .withPodReplacementPolicy(null)
            .withSuspend(null)
            .endSpec()
            .build();

    fields.check(intactJob(), stripped);
    fields.check(intactJob(), stripped);

    assertEquals(1, warned().lines().count(), warned());
    for (String field : new String[] {"podReplacementPolicy", "podFailurePolicy", "suspend"}) {
      assertTrue(warned().contains(field), warned());
    }
  }

  @Test
  @DisplayName("nothing is logged if the API server keeps every field")
  void anIntactJobLogsNothing() {
    fields.check(
        intactJob(), new JobBuilder(intactJob()).editSpec().withSuspend(false).endSpec().build());

    assertEquals("", warned());
  }

  private String warned() {
    return logged.list.stream()
        .map(ILoggingEvent::getFormattedMessage)
        .collect(Collectors.joining("\n"));
  }

  private static Job intactJob() {
    return new JobBuilder()
        .withNewMetadata()
        .withName("stage")
        .endMetadata()
        .withNewSpec()
        .withPodReplacementPolicy("Failed")
        .withNewPodFailurePolicy()
        .endPodFailurePolicy()
        .endSpec()
        .build();
  }
}
