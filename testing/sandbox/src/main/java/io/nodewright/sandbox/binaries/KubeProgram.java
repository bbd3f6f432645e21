package io.nodewright.sandbox.binaries;

import java.util.List;

/// A control plane component or test tool, and the Go module that it can be built from.
///
/// @param version the module's version, with the leading `v`
public record KubeProgram(String name, String module, String version, String mainPackage) {
  /// The version of Kubernetes that a sandbox runs by default.
  public static final String KUBERNETES_VERSION = KubernetesVersion.DEFAULT.gitVersion();

  private static final String ETCD_VERSION = "v3.6.16";
  private static final String HELM_VERSION = "v3.19.0";
  private static final String HELM_MODULE = "helm.sh/helm/v3";
  private static final String PROMETHEUS_MODULE = "github.com/prometheus/prometheus";
  private static final String PROMETHEUS_VERSION = "v0.316.0";
  private static final String REGISTRY_VERSION = "v3.0.0";
  private static final String REGISTRY_MODULE = "github.com/distribution/distribution/v3";
  private static final String KUBERNETES_MODULE = "k8s.io/kubernetes";
  private static final String ETCD_MODULE = "go.etcd.io/etcd/server/v3";

  /// The programs that every sandbox needs: the control plane in start order, then `kubectl`.
  public static final List<KubeProgram> ALL =
      List.of(
          new KubeProgram("etcd", ETCD_MODULE, ETCD_VERSION, ETCD_MODULE),
          kubernetes("kube-apiserver"),
          kubernetes("kube-controller-manager"),
          kubernetes("kubectl"));

  /// Helm 3.
  public static final KubeProgram HELM =
      new KubeProgram("helm", HELM_MODULE, HELM_VERSION, HELM_MODULE + "/cmd/helm");

  /// Helm 4, installed as `helm4`.
  public static final KubeProgram HELM_4 =
      new KubeProgram("helm4", "helm.sh/helm/v4", "v4.2.0", "helm.sh/helm/v4/cmd/helm");

  /// Used by tests to validate metrics and alerting rules.
  public static final KubeProgram PROMTOOL =
      new KubeProgram(
          "promtool", PROMETHEUS_MODULE, PROMETHEUS_VERSION, PROMETHEUS_MODULE + "/cmd/promtool");

  public static final KubeProgram PROMETHEUS =
      new KubeProgram(
          "prometheus",
          PROMETHEUS_MODULE,
          PROMETHEUS_VERSION,
          PROMETHEUS_MODULE + "/cmd/prometheus");

  /// The real kubelet. Sandbox nodes do not use it.
  public static final KubeProgram KUBELET = kubernetes("kubelet");

  public static final KubeProgram KUBE_PROXY = kubernetes("kube-proxy");

  public static final KubeProgram KUBEADM = kubernetes("kubeadm");

  public static final KubeProgram REGISTRY =
      new KubeProgram(
          "registry", REGISTRY_MODULE, REGISTRY_VERSION, REGISTRY_MODULE + "/cmd/registry");

  /// Needed only by sandboxes that run workloads.
  public static final KubeProgram SCHEDULER = kubernetes("kube-scheduler");

  private static KubeProgram kubernetes(String name) {
    return new KubeProgram(
        name, KUBERNETES_MODULE, KUBERNETES_VERSION, KUBERNETES_MODULE + "/cmd/" + name);
  }

  /// The version of this program to use with the given Kubernetes version.
  KubeProgram at(KubernetesVersion kubernetes) {
    // If Kubernetes is built from source, use the etcd version in Kubernetes' go.mod. That is
    // faster, because the API server's build has already compiled most of etcd's Go packages.
    return partOfKubernetes() || (kubernetes.builtFromSource() && module.equals(ETCD_MODULE))
        ? new KubeProgram(name, KUBERNETES_MODULE, kubernetes.gitVersion(), mainPackage)
        : this;
  }

  /// The file name in the program's own releases.
  String upstreamName() {
    return equals(HELM_4) ? HELM.name : name;
  }

  /// `module@version`, as Go writes it. The cache also records this for each installed program.
  String moduleAtVersion() {
    return module + "@" + version;
  }

  boolean partOfKubernetes() {
    return module.equals(KUBERNETES_MODULE);
  }

  /// Comma-separated Go build tags. Prometheus is built without its service discovery plugins.
  String tags() {
    return module.equals(PROMETHEUS_MODULE) ? "remove_all_sd" : "";
  }

  /// Linker flags that embed the version, as the Kubernetes build does. Without them a program
  /// reports v0.0.0-master, and version comparisons fail.
  String linkFlags() {
    if (!partOfKubernetes()) {
      return "-s -w";
    }
    String minor = version.split("\\.", -1)[1];
    StringBuilder flags = new StringBuilder("-s -w");
    for (String stamped :
        List.of("k8s.io/component-base/version", "k8s.io/client-go/pkg/version")) {
      flags.append(" -X ").append(stamped).append(".gitVersion=").append(version);
      flags.append(" -X ").append(stamped).append(".gitMajor=1");
      flags.append(" -X ").append(stamped).append(".gitMinor=").append(minor);
      flags.append(" -X ").append(stamped).append(".gitTreeState=clean");
    }
    return flags.toString();
  }

  /// The version of the modules, such as `k8s.io/api`, that are published from this module's
  /// subdirectories. For Kubernetes v1.34.3 it is v0.34.3.
  String stagedVersion() {
    return partOfKubernetes() ? "v0." + version.substring("v1.".length()) : version;
  }
}
