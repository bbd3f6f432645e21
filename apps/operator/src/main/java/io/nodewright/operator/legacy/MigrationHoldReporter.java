package io.nodewright.operator.legacy;

import io.nodewright.api.legacy.LegacyKind;
import io.nodewright.api.legacy.MigrationHold;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports a [MigrationHold] in the log and in the status of each NodeWright that it blocks.
final class MigrationHoldReporter {

  private static final Logger LOG = LoggerFactory.getLogger(MigrationHoldReporter.class);
  private static final Duration LOG_INTERVAL = Duration.ofSeconds(20);

  private final MigrationContext context;
  private Instant nextLog = Instant.MIN;

  MigrationHoldReporter(MigrationContext context) {
    this.context = context;
  }

  void log(MigrationHold hold) {
    Instant now = Instant.now();
    if (now.isAfter(nextLog)) {
      LOG.warn("Migration hold: {}", hold.message());
      nextLog = now.plus(LOG_INTERVAL);
    }
  }

  void publish(NodeWrightView nodeWright, MigrationHold hold) {
    if (hold.reportedBy(nodeWright)) {
      return;
    }
    String name = nodeWright.name();
    try {
      NodeWright stored = context.client().resources(NodeWright.class).withName(name).require();
      String path = "%s/%s/status".formatted(LegacyKind.SKYHOOK.targetPath(), name);
      context.patchNodeWright(path, hold.statusPatch(stored, Instant.now()));
      context.reconcileAll().run(); // in case the hold ended during the write
    } catch (RuntimeException e) {
      LOG.atDebug()
          .addKeyValue("nodewright", name)
          .addKeyValue("error", MigrationContext.describe(e))
          .log("Failed to report the migration hold; retrying");
    }
  }
}
