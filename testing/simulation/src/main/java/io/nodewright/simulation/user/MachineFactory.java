package io.nodewright.simulation.user;

import io.fabric8.kubernetes.api.model.Taint;
import java.util.List;
import java.util.Map;

@FunctionalInterface
public interface MachineFactory {

  /// Adds and boots a machine whose kubelet registers its Node with the given labels and taints.
  void add(String name, Map<String, String> labels, List<Taint> taints);
}
