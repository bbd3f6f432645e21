package io.nodewright.agent;

import io.nodewright.agent.config.PackageConfig;
import io.nodewright.agent.inspect.Inspection;
import io.nodewright.agent.inspect.InspectionReport;
import io.nodewright.agent.inspect.Inspector;
import io.nodewright.agent.process.StopSignal;
import io.nodewright.agent.record.VersionHistory;
import io.nodewright.agent.report.AgentFailure;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Does the work of the Jobs that the operator saves for a library package, once `config-check` has
/// passed.
record AfterConfig(PackageOnHost host, PackageConfig config, StopSignal stop) {

  private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(1);

  void run(VersionHistory history) throws AgentFailure {
    if (requested("NODEWRIGHT_RECORD_VERSION")
        && !history.currentVersion().equals(config.version())) {
      history.record(config.version());
    }
    if (requested("NODEWRIGHT_ASK_INTERRUPT")) {
      answer();
    }
  }

  private boolean requested(String variable) {
    return "true".equals(host.environment().get(variable));
  }

  /// Never fails the stage: without an answer, the operator asks in a Job of its own. A step that
  /// hangs ends with the container.
  private void answer() {
    FutureTask<InspectionReport> question = new FutureTask<>(this::ask);
    Thread.ofPlatform().daemon().start(question);
    try {
      InspectionReport report = question.get(ANSWER_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      if (!report.failed()) {
        host.messages().terminationMessage(report.text());
      }
    } catch (ExecutionException | TimeoutException | InterruptedException _) {
      host.messages().warn("needs-interrupt gave no answer, so the operator will ask again");
    }
  }

  private InspectionReport ask() throws AgentFailure {
    Map<String, String> environment = new LinkedHashMap<>(host.environment());
    environment.remove("NODEWRIGHT_ROLLBACK"); // an inspection's own Job lacks it
    PackageOnHost inspected =
        new PackageOnHost(
            host.root(),
            host.copy(),
            host.settings(),
            environment,
            host.streams(),
            host.messages());
    return new Inspector(config, inspected.stepContext(), host.messages(), stop)
        .run(Inspection.NEEDS_INTERRUPT, List.of());
  }
}
