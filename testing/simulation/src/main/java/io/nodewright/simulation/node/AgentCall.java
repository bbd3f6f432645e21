package io.nodewright.simulation.node;

import io.nodewright.agent.report.AgentFailure;

/// A call into the agent's code. The simulated disk never fails, so a failure is a bug.
@FunctionalInterface
interface AgentCall<T> {

  T call() throws AgentFailure;

  static <T> T get(AgentCall<T> call) {
    try {
      return call.call();
    } catch (AgentFailure e) {
      throw new IllegalStateException(e.text(), e);
    }
  }

  static void run(Action action) {
    get(
        () -> {
          action.run();
          return true;
        });
  }

  @FunctionalInterface
  interface Action {
    void run() throws AgentFailure;
  }
}
