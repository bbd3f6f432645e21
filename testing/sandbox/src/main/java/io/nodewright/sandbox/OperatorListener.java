package io.nodewright.sandbox;

import java.util.List;
import java.util.ServiceLoader;

/// Observes the operators of every sandbox in this JVM. Tests provide one as a service, so that it
/// applies however they start a sandbox. The sandbox's own commands have none.
public interface OperatorListener {

  /// The providers on the class path.
  List<OperatorListener> ALL =
      ServiceLoader.load(OperatorListener.class).stream().map(ServiceLoader.Provider::get).toList();

  /// Called once for each [OperatorProcess], and not for its restarts.
  void started(Sandbox sandbox, OperatorProcess operator);

  /// Called after `sandbox` has stopped. [Sandbox#close] throws whatever this throws.
  void closed(Sandbox sandbox);
}
