package io.nodewright.operator;

import io.nodewright.operator.logs.JsonLogs;
import io.nodewright.operator.settings.InvalidSettingsException;
import io.nodewright.operator.settings.LogLevel;
import io.nodewright.operator.settings.OperatorSettings;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Entry point of the operator.
public final class OperatorMain {

  private static final int FAILED = 1;

  private OperatorMain() {}

  /// Runs until the process is terminated. Settings come from the environment; arguments are
  /// ignored.
  public static void main(String[] arguments) throws InterruptedException {
    JsonLogs.install(LogLevel.INFO, System.err);
    Logger log = LoggerFactory.getLogger(OperatorMain.class);
    OperatorSettings settings;
    try {
      settings = OperatorSettings.from(System.getenv());
    } catch (InvalidSettingsException e) {
      log.error("invalid configuration: {}", String.join(" | ", e.problems()));
      System.exit(FAILED);
      return;
    }
    JsonLogs.install(settings.logLevel(), System.err);
    settings.warnings().forEach(log::warn);
    log.atInfo().addKeyValue("settings", settings.effective()).log("configuration");
    OperatorProcess process = new OperatorProcess(settings);
    AtomicInteger exitCode = new AtomicInteger();
    Runtime.getRuntime()
        .addShutdownHook(
            Thread.ofPlatform()
                .name("stop")
                .unstarted(
                    () -> {
                      process.stop();
                      // Set the exit code here: after SIGTERM the JVM would exit with 143, not 0.
                      Runtime.getRuntime().halt(exitCode.get());
                    }));
    try {
      process.start();
      log.atInfo().addKeyValue("ms", millisSinceStart()).log("ready");
      process.awaitEtcdRestore();
    } catch (IOException e) {
      log.atError().setCause(e).log("failed to start the operator");
    }
    exitCode.set(FAILED);
    System.exit(FAILED);
  }

  private static long millisSinceStart() {
    return System.currentTimeMillis() - ManagementFactory.getRuntimeMXBean().getStartTime();
  }
}
