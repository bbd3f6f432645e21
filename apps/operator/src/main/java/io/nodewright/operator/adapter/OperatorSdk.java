package io.nodewright.operator.adapter;

import io.javaoperatorsdk.operator.Operator;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Starts the Java Operator SDK.
public final class OperatorSdk {
  private OperatorSdk() {}

  /// Returns when the SDK's caches have synced.
  public static void start(Operator framework) {
    framework.start();
    // The SDK's scheduler has no core thread, so its thread wakes at every keep-alive timeout while
    // a task is pending. At the default of 10 ms, that is much of an idle operator's CPU time.
    if (framework.getConfigurationService().getExecutorServiceManager().scheduledExecutorService()
        instanceof ThreadPoolExecutor scheduler) {
      scheduler.setKeepAliveTime(10, TimeUnit.SECONDS);
    }
  }
}
