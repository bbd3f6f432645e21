package io.nodewright.e2e.kubeadm;

import io.nodewright.e2e.cluster.TestImages;
import io.nodewright.images.process.ChildProcess;
import io.nodewright.oci.layer.LayerPacker;
import io.nodewright.sandbox.binaries.KubeBinaries;
import io.nodewright.sandbox.binaries.KubeProgram;
import io.nodewright.sandbox.binaries.KubernetesVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The binaries of one Kubernetes version, which the test serves as the Kubernetes project does.
///
/// @param version such as `v1.34.3`
public record KubernetesRelease(String version, Path binaries) {
  /// kubeadm's health check runs the pause image with `-v`, and expects it to exit.
  private static final List<String> PAUSE =
      List.of("/bin/sh", "-c", "[ \"$1\" = -v ] || exec sleep infinity", "pause");

  /// Installs the binaries if necessary.
  public static KubernetesRelease of(KubernetesVersion version) throws IOException {
    Map<String, String> environment = new HashMap<>(System.getenv());
    environment.put("NODEWRIGHT_ETCD", "3.6"); // 3.4 rejects the flags that kubeadm passes
    List<KubeProgram> programs = new ArrayList<>(KubeProgram.ALL);
    programs.addAll(
        List.of(
            KubeProgram.SCHEDULER,
            KubeProgram.KUBELET,
            KubeProgram.KUBE_PROXY,
            KubeProgram.KUBEADM));
    return new KubernetesRelease(
        version.gitVersion(),
        KubeBinaries.of(environment).withKubernetes(version).provide(programs));
  }

  /// Pushes the images that this kubeadm asks for.
  void pushImages(TestImages images, Path folder, Path proxyRoot) throws IOException {
    String list =
        new ChildProcess(
                List.of(
                    binaries.resolve("kubeadm").toString(),
                    "config",
                    "images",
                    "list",
                    "--kubernetes-version=" + version,
                    "--image-repository=" + TestImages.PREFIX))
            .run();
    for (String image : list.lines().filter(line -> line.startsWith(TestImages.PREFIX)).toList()) {
      String name = image.substring(image.lastIndexOf('/') + 1, image.lastIndexOf(':'));
      String tag = image.substring(image.lastIndexOf(':') + 1);
      switch (name) {
        case "coredns" -> {} // disabled in the test cluster
        case "pause" -> images.pushLayers(name, tag, PAUSE, List.of());
        case "kube-proxy" ->
            images.pushLayers(name, tag, List.of(name), List.of(proxyRoot, rootWith(name, folder)));
        default -> images.pushLayers(name, tag, List.of(name), List.of(rootWith(name, folder)));
      }
    }
  }

  /// Copies the hosts' programs and their checksums into a web server's root.
  void publish(Path webRoot) throws IOException {
    String architecture = System.getProperty("os.arch").replace("aarch64", "arm64");
    Path folder = Files.createDirectories(webRoot.resolve(version, "bin/linux", architecture));
    for (String name : List.of("kubeadm", "kubectl", "kubelet")) {
      Path file = Files.copy(binaries.resolve(name), folder.resolve(name));
      Files.writeString(
          folder.resolve(name + ".sha256"), LayerPacker.digest(file).replace("sha256:", ""));
    }
  }

  private Path rootWith(String program, Path folder) throws IOException {
    Path root = folder.resolve(program + "-" + version);
    Path bin = Files.createDirectories(root.resolve("usr/local/bin"));
    Files.copy(binaries.resolve(program), bin.resolve(program));
    return root;
  }
}
