package io.nodewright.e2e;

import io.nodewright.e2e.kubeadm.KubeadmCluster;
import io.nodewright.e2e.kubeadm.KubeadmUpgradeScenario;
import io.nodewright.e2e.kubeadm.KubernetesRelease;
import io.nodewright.sandbox.binaries.KubernetesVersion;
import java.nio.file.Path;
import java.util.List;

/// The phases of `e2e --kubeadm`, which needs a cluster of its own.
record KubeadmSuite(Path project, Path folder, Path cache, PhaseTimer phases) {
  void run() throws Exception {
    KubernetesRelease from = KubernetesRelease.of(KubernetesVersion.V1_33);
    KubernetesRelease to = KubernetesRelease.of(KubernetesVersion.V1_34);
    try (KubeadmCluster cluster = new KubeadmCluster(project, folder, cache)) {
      phases.run("images pushed", () -> cluster.serve(List.of(from, to)));
      phases.run("cluster created", () -> cluster.create(from));
      phases.run("chart installed", cluster::installChart);
      var scenario = new KubeadmUpgradeScenario(cluster, project, from, to);
      phases.run("mistakes refused", scenario::mistakes);
      phases.run("upgrade apply fails", scenario::failedApply);
      phases.run("control plane upgraded", scenario::retriedApply);
      phases.run("new kubelet fails", scenario::failedKubelet);
      phases.run("undo", scenario::undo);
      phases.run("retry without a drain", scenario::backInService);
      phases.run("new node", scenario::newNode);
      phases.run("cluster upgraded", scenario::result);
    }
  }
}
