package io.nodewright.e2e.kubeadm;

import static io.nodewright.e2e.kubeadm.UpgradeSample.CONTROL_PLANE;
import static io.nodewright.e2e.kubeadm.UpgradeSample.WORKERS;

import io.nodewright.e2e.cluster.TestImages;
import io.nodewright.e2e.machine.RealNode;
import io.nodewright.e2e.scenario.CheckFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Upgrades the cluster through a series of failures. The steps build on each other in the order of
/// this file, and each returns a one-line summary.
public final class KubeadmUpgradeScenario {
  private final KubeadmCluster cluster;
  private final KubernetesRelease from;
  private final KubernetesRelease to;
  private final UpgradeSample sample;
  private final String freeze;
  private final RealNode controlPlane;
  private final RealNode worker;

  public KubeadmUpgradeScenario(
      KubeadmCluster cluster, Path project, KubernetesRelease from, KubernetesRelease to) {
    this.cluster = cluster;
    this.from = from;
    this.to = to;
    this.sample =
        new UpgradeSample(cluster, project.resolve("samples/resources/kubeadm-upgrade.yaml"));
    this.freeze = "--filename=" + project.resolve("testing/e2e/kubeadm/freeze-kube-proxy.yaml");
    this.controlPlane = cluster.nodes().get(0);
    this.worker = cluster.nodes().get(1);
  }

  /// Mistakes in the manifests fail before any drain, and the current version changes nothing.
  public String mistakes() throws IOException {
    cluster.kubectl(
        "create", "deployment", "shop", "--image=" + TestImages.reference(TestImages.SHELL, "1"));
    awaitWorkload();
    List<NodeSnapshot> before =
        List.of(NodeSnapshot.of(cluster, controlPlane), NodeSnapshot.of(cluster, worker));

    // With a selector that matches nothing, no barrier holds the workers.
    cluster.apply(sample.manifests(to.version()).replaceFirst("io/control-plane", "io/master"));
    sample.awaitFailure(WORKERS, "the control plane has not finished");
    sample.delete();

    cluster.apply(sample.manifests("v1.35.0"));
    sample.awaitFailure(CONTROL_PLANE, "2 minor versions behind");
    cluster.apply(sample.manifests("v1.33.0"));
    sample.awaitFailure(CONTROL_PLANE, "cannot be downgraded");
    cluster.apply(
        sample
            .manifests(to.version())
            .replace("apply-flags: ", "apply-flags: --patches /etc/missing "));
    sample.awaitFailure(CONTROL_PLANE, "/etc/missing, which does not exist");
    controlPlane.run("install -D /usr/bin/kubelet /usr/local/bin/kubelet");
    cluster.apply(sample.manifests(to.version()));
    sample.awaitFailure(CONTROL_PLANE, "the kubelet runs /usr/bin/kubelet");
    controlPlane.run("rm /usr/local/bin/kubelet");
    cluster.apply(sample.manifests("v1.34.99"));
    sample.awaitFailure(CONTROL_PLANE, "cannot download");
    cluster.apply(sample.manifests(to.version()).replace(",CoreDNSMigration", ""));
    sample.awaitFailure(CONTROL_PLANE, "kubeadm upgrade plan failed");

    cluster.apply(sample.manifests(from.version()));
    sample.awaitComplete(CONTROL_PLANE, 1);
    sample.awaitComplete(WORKERS, 1);
    for (NodeSnapshot snapshot : before) {
      snapshot.checkUnchanged();
    }
    return "no node was drained or changed";
  }

  /// `upgrade apply` fails after it has restarted etcd and the API server.
  public String failedApply() throws IOException {
    // For failedKubelet: 1.34 has removed this flag.
    worker.run("echo KUBELET_EXTRA_ARGS=--register-schedulable=true >/etc/default/kubelet");
    NodeSnapshot before = NodeSnapshot.of(cluster, worker);
    String stepFiles =
        "find /var/{lib,log}/skyhook /var/lib/nodewright-samples -printf '%p %C@\\n'";
    String steps = worker.run(stepFiles);
    cluster.kubectl("apply", freeze);
    cluster.apply(sample.manifests(to.version()));
    sample.awaitFailure(CONTROL_PLANE, "kube-proxy is frozen");

    expect("/version", to.version(), cluster.serverVersion());
    expect("runs of upgrade apply", "1 started, 0 succeeded", applies(controlPlane));

    // The retry must choose `upgrade apply` again, although the cluster reports the new version.
    cluster.kubectl("delete", freeze);
    sample.retry();
    KubeadmCluster.await(
        "upgrade apply runs again", () -> applies(controlPlane), runs -> runs.startsWith("2 "));
    // Checked only now, so that the operator has had time to react to the failure.
    expect("the files of the worker's steps", steps, worker.run(stepFiles));
    before.checkUnchanged();
    return "the worker is untouched";
  }

  /// The retry finishes the control plane.
  public String retriedApply() throws IOException {
    sample.awaitComplete(CONTROL_PLANE, 1);
    expectKubelet(controlPlane, to);
    return "upgrade apply: " + applies(controlPlane);
  }

  /// The new kubelet does not start on the worker, which also runs the operator.
  public String failedKubelet() throws IOException {
    sample.awaitFailure(WORKERS, "the previous one was restored");
    expectKubelet(worker, from);
    expect(
        "the drained worker's pods",
        "",
        cluster.kubectl(
            "get", "pods", "--output=name", "--field-selector=spec.nodeName=" + worker.name()));
    return "the previous one runs";
  }

  /// The user follows the advice to undo, and then tries a repair that is not enough.
  public String undo() throws IOException {
    cluster.plugin("rollout", "undo", WORKERS, "--yes");
    sample.awaitFailure(WORKERS, "cannot be undone");

    worker.run("echo '# repaired' >>/var/lib/kubelet/config.yaml");
    cluster.apply(sample.manifests(to.version()));
    sample.awaitFailure(WORKERS, "the previous one was restored");
    expect(
        "the user's edit",
        "# repaired",
        worker.run("tail -n 1 /var/lib/kubelet/config.yaml").strip());
    return "refused; a second failure keeps the user's edit";
  }

  /// The failed worker is returned to service, so its upgrade needs another drain.
  public String backInService() throws IOException {
    worker.run("rm /etc/default/kubelet");
    cluster.kubectl("delete", "nodewright", WORKERS, "--timeout=5m");
    awaitWorkload();
    NodeSnapshot before = NodeSnapshot.of(cluster, worker);
    cluster.apply(sample.manifests(to.version()));
    sample.awaitFailure(WORKERS, "returned to service");
    before.checkUnchanged();

    cluster.plugin(
        "package",
        "rerun",
        "kubeadm-upgrade",
        "--stage=config",
        "--node=" + worker.name(),
        "--nodewright=" + WORKERS,
        "--yes");
    sample.awaitComplete(WORKERS, 1);
    return "refused, and upgraded by a rerun";
  }

  /// A node that joins at the new version is left alone.
  public String newNode() throws IOException {
    // Paused, so that the snapshot precedes the package.
    cluster.plugin("pause", WORKERS, "--yes");
    awaitWorkload();
    NodeSnapshot before = NodeSnapshot.of(cluster, cluster.join(to));
    cluster.plugin("resume", WORKERS, "--yes");
    sample.awaitComplete(WORKERS, 2);
    before.checkUnchanged();
    return "neither drained nor changed";
  }

  /// Checks the final state of the cluster and its hosts.
  public String result() throws IOException {
    expect("/version", to.version(), cluster.serverVersion());
    for (RealNode node : cluster.nodes()) {
      expectKubelet(node, to);
      expect(
          "kubeadm on " + node.name(), to.version(), node.run("kubeadm version -o short").strip());
      expect(
          "runs of upgrade apply on " + node.name(),
          node.equals(controlPlane) ? "2 started, 1 succeeded" : "0 started, 0 succeeded",
          applies(node));
    }
    expect(
        "cordoned nodes",
        "",
        cluster.kubectl(
            "get", "nodes", "--field-selector=spec.unschedulable=true", "--output=name"));
    // The checks that a node was untouched rely on this evidence.
    CheckFailedException.unless(
        !NodeSnapshot.cordons(cluster, worker).isEmpty(), "the worker's cordon left no event");
    expect(
        "kube-proxy",
        TestImages.reference("kube-proxy", to.version()),
        cluster.kubectl(
            "get",
            "daemonset/kube-proxy",
            "--namespace=kube-system",
            "--output=jsonpath={..image}"));
    expect(
        "restarts of the operator's replicas",
        "0 0",
        cluster.kubectl(
            "get",
            "pods",
            "--namespace=nodewright",
            "--selector=control-plane=controller-manager",
            "--output=jsonpath={..restartCount}"));
    return "the API server and all kubelets are at " + to.version();
  }

  private void awaitWorkload() throws IOException {
    cluster.kubectl("rollout", "status", "deployment/shop", "--timeout=5m");
  }

  /// Counts kubeadm's own messages in the host's logs. `upgrade node` prints neither.
  private static String applies(RealNode node) throws IOException {
    String count = "$(grep -rhF '%s' --include='upgrade.sh-*' /var/log/skyhook | wc -l)";
    return node.run(
            "echo %s started, %s succeeded"
                .formatted(
                    count.formatted("Running cluster health checks"),
                    count.formatted("[upgrade] SUCCESS!")))
        .strip();
  }

  private void expectKubelet(RealNode node, KubernetesRelease release) throws IOException {
    expect(
        "the kubelet process on " + node.name(),
        "Kubernetes " + release.version(),
        node.run("/proc/$(cat /run/nodewright/kubelet.pid)/exe --version").strip());
    expect(
        "the Node " + node.name(),
        release.version(),
        cluster.kubectl("get", "node", node.name(), "--output=jsonpath={..kubeletVersion}"));
  }

  private static void expect(String what, String expected, String actual) {
    CheckFailedException.unless(
        expected.equals(actual),
        "%s: expected \"%s\", but found \"%s\"".formatted(what, expected, actual));
  }
}
