package io.nodewright.sandbox.demo;

import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import java.io.IOException;
import java.io.PrintStream;

/// What differs between a demo on isolated hosts and one on hollow nodes.
sealed interface DemoHosts permits IsolatedHosts, HollowHosts {
  DemoNodes nodes();

  SandboxOptions addTo(SandboxOptions options);

  /// Brings the hosts into their state before the rollout.
  void prepare(Sandbox sandbox) throws IOException;

  /// Prints the result.
  ///
  /// @throws IllegalStateException if a host is not as the example declares
  void report(Sandbox sandbox, PrintStream out) throws IOException;
}
