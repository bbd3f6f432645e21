package io.nodewright.sandbox.controlplane;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The command lines and health endpoints of the control plane components.
///
/// @param peerPort etcd's peer port, which it requires even as a single member
record CommandLines(
    ControlPlaneSettings settings,
    int apiPort,
    int controllersPort,
    int schedulerPort,
    int etcdPort,
    int peerPort) {

  /// The controllers that a sandbox needs. Omitting those for endpoints, volumes, certificates and
  /// autoscaling saves startup time and resources.
  private static final List<String> CONTROLLERS =
      List.of(
          "daemonset-controller",
          "deployment-controller",
          "disruption-controller",
          "garbage-collector-controller",
          "job-controller",
          "namespace-controller",
          "node-lifecycle-controller",
          "pod-garbage-collector-controller",
          "replicaset-controller",
          "resourcequota-controller",
          "root-ca-certificate-publisher-controller",
          "serviceaccount-controller",
          "serviceaccount-token-controller",
          "statefulset-controller",
          "taint-eviction-controller",
          "ttl-after-finished-controller");

  String server() {
    return "https://127.0.0.1:" + apiPort;
  }

  String etcdHealth() {
    return etcdClients() + "/health";
  }

  String controllersHealth() {
    return "https://127.0.0.1:%d/healthz".formatted(controllersPort);
  }

  String schedulerHealth() {
    return "https://127.0.0.1:%d/healthz".formatted(schedulerPort);
  }

  /// Runs etcd without fsync, because sandbox data is disposable.
  List<String> etcd() {
    String peers = "http://127.0.0.1:" + peerPort;
    return List.of(
        program("etcd"),
        "--name=sandbox",
        "--data-dir=" + settings.folder().resolve("etcd"),
        "--unsafe-no-fsync",
        "--quota-backend-bytes=" + (8L << 30),
        "--listen-client-urls=" + etcdClients(),
        "--advertise-client-urls=" + etcdClients(),
        "--listen-peer-urls=" + peers,
        "--initial-advertise-peer-urls=" + peers,
        "--initial-cluster=sandbox=" + peers,
        "--log-level=warn");
  }

  List<String> apiServer() {
    List<String> words =
        new ArrayList<>(
            List.of(
                program("kube-apiserver"),
                "--etcd-servers=" + etcdClients(),
                "--secure-port=" + apiPort,
                "--service-cluster-ip-range=" + settings.reach().services(),
                "--tls-cert-file=" + key("kube-apiserver.crt"),
                "--tls-private-key-file=" + key("kube-apiserver.key"),
                "--client-ca-file=" + key("ca.crt"),
                "--authorization-mode=Node,RBAC",
                "--enable-admission-plugins=NodeRestriction",
                "--allow-privileged",
                "--kubelet-certificate-authority=" + key("ca.crt"),
                "--kubelet-client-certificate=" + key("kubelet-client.crt"),
                "--kubelet-client-key=" + key("kubelet-client.key"),
                "--service-account-issuer=https://kubernetes.default.svc",
                "--service-account-key-file=" + key("service-account.key"),
                "--service-account-signing-key-file=" + key("service-account.key"),
                // On etcd 3.4, WatchList makes every watch without a resourceVersion fail.
                "--feature-gates=WatchList=false",
                "--profiling=false"));
    words.addAll(settings.reach().nodes() ? realNodeFlags() : loopbackFlags());
    if (settings.audit()) {
      // Only when auditing, because this plugin rejects owner references to a new CRD for up to
      // 30 seconds.
      words.add("--enable-admission-plugins=OwnerReferencesPermissionEnforcement");
      words.add("--audit-log-path=" + settings.auditLog());
      words.add("--audit-policy-file=" + settings.auditPolicy());
      words.add("--audit-log-maxsize=2000");
    }
    return words;
  }

  private static List<String> loopbackFlags() {
    return List.of(
        "--bind-address=127.0.0.1",
        "--advertise-address=127.0.0.1",
        // A sandbox node's InternalDNS address is localhost; its other addresses are unreachable.
        "--kubelet-preferred-address-types=InternalDNS",
        "--endpoint-reconciler-type=none");
  }

  /// Flags for real nodes. They enable aggregator routing, so that the API server calls webhooks at
  /// their pod IPs: this machine has no route to Service IPs.
  private List<String> realNodeFlags() {
    return List.of(
        "--bind-address=0.0.0.0",
        "--advertise-address=" + settings.reach().address(),
        "--enable-aggregator-routing",
        "--kubelet-preferred-address-types=InternalIP");
  }

  /// Raises the controller manager's rate limits and concurrency, which would otherwise be the
  /// bottleneck in tests with thousands of nodes.
  List<String> controllers() {
    return List.of(
        program("kube-controller-manager"),
        "--kubeconfig=" + key("kube-controller-manager.kubeconfig"),
        "--bind-address=127.0.0.1",
        "--secure-port=" + controllersPort,
        "--tls-cert-file=" + key("kube-controller-manager.crt"),
        "--tls-private-key-file=" + key("kube-controller-manager.key"),
        "--leader-elect=false",
        "--controllers=" + String.join(",", controllerNames()),
        "--use-service-account-credentials",
        "--service-account-private-key-file=" + key("service-account.key"),
        "--root-ca-file=" + key("ca.crt"),
        "--kube-api-qps=2000",
        "--kube-api-burst=4000",
        "--concurrent-job-syncs=32",
        "--node-monitor-period=" + Math.max(2, settings.nodeGrace().toSeconds() / 25) + "s",
        "--node-monitor-grace-period=" + settings.nodeGrace().toSeconds() + "s",
        "--profiling=false");
  }

  private List<String> controllerNames() {
    List<String> names = new ArrayList<>(CONTROLLERS);
    if (settings.reach().nodes()) {
      names.add("endpointslice-controller");
    }
    return names;
  }

  List<String> scheduler() {
    return List.of(
        program("kube-scheduler"),
        "--kubeconfig=" + key("kube-scheduler.kubeconfig"),
        "--bind-address=127.0.0.1",
        "--secure-port=" + schedulerPort,
        "--tls-cert-file=" + key("kube-scheduler.crt"),
        "--tls-private-key-file=" + key("kube-scheduler.key"),
        "--leader-elect=false",
        "--kube-api-qps=500",
        "--kube-api-burst=1000",
        "--profiling=false");
  }

  private String etcdClients() {
    return "http://127.0.0.1:" + etcdPort;
  }

  private String program(String name) {
    return settings.binaries().resolve(name).toString();
  }

  private Path key(String file) {
    return settings.folder().resolve("pki").resolve(file);
  }
}
