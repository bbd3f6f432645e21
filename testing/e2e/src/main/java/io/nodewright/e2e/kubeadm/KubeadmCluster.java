package io.nodewright.e2e.kubeadm;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import io.nodewright.e2e.cluster.Distribution;
import io.nodewright.e2e.cluster.Helm;
import io.nodewright.e2e.cluster.ImageRegistry;
import io.nodewright.e2e.cluster.RealCluster;
import io.nodewright.e2e.cluster.TestImages;
import io.nodewright.e2e.machine.Addresses;
import io.nodewright.e2e.machine.Bridge;
import io.nodewright.e2e.machine.NodeRootFileSystem;
import io.nodewright.e2e.machine.RealNode;
import io.nodewright.e2e.machine.StaleMounts;
import io.nodewright.images.process.ChildProcess;
import io.nodewright.images.process.Folders;
import io.nodewright.oci.image.ImageLayout;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import tools.jackson.databind.json.JsonMapper;

/// A cluster that kubeadm creates on real nodes, with a registry and a download server. The nodes
/// have no default route, so they can reach nothing else.
public final class KubeadmCluster implements AutoCloseable {
  private static final int DOWNLOAD_PORT = 5001;
  private static final int MAX_NODES = 3;
  private static final Duration TIMEOUT = Duration.ofMinutes(20);

  static final String DOWNLOADS = "http://" + Addresses.HOST + ":" + DOWNLOAD_PORT;

  /// Without `/proc/config.gz`, the nodes cannot read the kernel's configuration. kubeadm checks
  /// CoreDNS even though it is disabled.
  static final String IGNORED_CHECKS =
      "--ignore-preflight-errors=SystemVerification,CoreDNSUnsupportedPlugins,CoreDNSMigration";

  private final Path project;
  private final Path folder;
  private final Path cache;
  private final Path tools;
  private final TestImages images;
  private final Distribution distribution;
  private final Deque<AutoCloseable> started = new ConcurrentLinkedDeque<>();
  private final List<RealNode> nodes = new ArrayList<>();

  /// @param folder the working directory; emptied first
  /// @param cache the directory that keeps root file systems between runs
  public KubeadmCluster(Path project, Path folder, Path cache) throws IOException {
    this.project = project;
    this.folder = folder;
    this.cache = cache;
    this.tools = RealCluster.programs(false);
    StaleMounts.unmount(folder);
    Folders.remove(folder);
    this.images = new TestImages(folder.resolve("images"), layout("agent"));
    this.distribution = Distribution.install(project.resolve("dist"), folder.resolve("release"));
    // Clean up on Ctrl-C too.
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(this::close));
  }

  /// Starts the registry and the download server, and fills them.
  public String serve(List<KubernetesRelease> releases) throws IOException {
    started.push(Bridge.up());
    started.push(ImageRegistry.start(tools.resolve("registry"), folder.resolve("registry")));
    Path webRoot = folder.resolve("downloads");
    Path proxyRoot = NodeRootFileSystem.forKubeProxy(cache.resolve("kube-proxy"));
    for (KubernetesRelease release : releases) {
      release.pushImages(images, folder.resolve("images"), proxyRoot);
      release.publish(webRoot);
    }
    TestImages.push(layout("operator"), "operator", "test");
    TestImages.push(layout("agent"), "agent", "test");
    images.pushShell();
    images.pushPackage(
        "kubeadm-upgrade", "1.0.0", project.resolve("samples/packages/kubeadm-upgrade"));
    HttpServer server =
        SimpleFileServer.createFileServer(
            new InetSocketAddress(InetAddress.ofLiteral(Addresses.HOST), DOWNLOAD_PORT),
            webRoot,
            SimpleFileServer.OutputLevel.NONE);
    server.start();
    started.push(() -> server.stop(0));
    return "";
  }

  /// Creates a control-plane node and a worker.
  public String create(KubernetesRelease release) throws IOException {
    RealNode node = boot(release);
    String config =
        Files.readString(project.resolve("testing/e2e/kubeadm/init.yaml"))
            .replace("$ADDRESS", Addresses.node(1))
            .replace("$VERSION", release.version())
            .replace("$REGISTRY", TestImages.PREFIX)
            .replace("$SERVICES", Addresses.SERVICES);
    node.run("cat >/root/init.yaml <<'END'\n" + config + "END");
    node.run("kubeadm init --config=/root/init.yaml " + IGNORED_CHECKS);
    Files.writeString(kubeconfig(), node.run("cat /etc/kubernetes/admin.conf"));
    join(release);
    return "the API server is at " + serverVersion();
  }

  /// Adds a worker, and waits until it is Ready.
  RealNode join(KubernetesRelease release) throws IOException {
    RealNode node = boot(release);
    String join = nodes.getFirst().run("kubeadm token create --print-join-command 2>/dev/null");
    node.run(join.strip() + " " + IGNORED_CHECKS);
    kubectl("wait", "nodes", "--all", "--for=condition=Ready", "--timeout=5m");
    return node;
  }

  /// Installs the packaged chart. Stages get no retries, so that none can hide a failure.
  public String installChart() throws IOException {
    String set = "--set-string=controllerManager.manager.";
    List<String> words = new ArrayList<>(List.of("install", "nodewright"));
    words.addAll(distribution.chart());
    words.addAll(
        List.of(
            "--namespace=nodewright",
            "--create-namespace",
            "--wait",
            set + "image.repository=" + TestImages.repository("operator"),
            set + "image.tag=test",
            set + "agent.repository=" + TestImages.repository("agent"),
            set + "agent.tag=test",
            set + "env.jobBackoffLimit=0"));
    new Helm(tools.resolve("helm"), kubeconfig(), folder.resolve("helm")).run(words);
    return "";
  }

  /// The control-plane node, and then the workers.
  List<RealNode> nodes() {
    return List.copyOf(nodes);
  }

  String kubectl(String... arguments) throws IOException {
    List<String> words =
        new ArrayList<>(
            List.of(
                tools.resolve("kubectl").toString(),
                "--kubeconfig=" + kubeconfig(),
                "--cache-dir=" + folder.resolve("kubectl")));
    words.addAll(List.of(arguments));
    return new ChildProcess(words).run().strip();
  }

  void plugin(String... arguments) throws IOException {
    List<String> words = new ArrayList<>(List.of(arguments));
    words.add("--kubeconfig=" + kubeconfig());
    distribution.plugin().run(words);
  }

  void apply(String yaml) throws IOException {
    kubectl("apply", "--filename=" + Files.writeString(folder.resolve("applied.yaml"), yaml));
  }

  String serverVersion() throws IOException {
    return new JsonMapper()
        .readTree(kubectl("get", "--raw=/version"))
        .path("gitVersion")
        .asString();
  }

  /// Polls until the output is as expected, and returns it. Errors are retried, because the API
  /// server restarts.
  static String await(String what, Callable<String> read, Predicate<String> expected) {
    AtomicReference<String> last = new AtomicReference<>("");
    try {
      Await.until(
          what,
          TIMEOUT,
          Duration.ofSeconds(3),
          () -> {
            try {
              String output = read.call();
              last.set(output);
              return expected.test(output);
            } catch (Exception e) {
              last.set(e.toString());
              return false;
            }
          });
    } catch (IllegalStateException e) {
      throw new IllegalStateException(e.getMessage() + "; last seen: " + last, e);
    }
    return last.toString();
  }

  @Override
  public synchronized void close() {
    while (!started.isEmpty()) {
      try {
        started.pop().close();
      } catch (Exception e) {
        System.err.println("e2e: failed to stop the cluster: " + e.getMessage());
      }
    }
  }

  private RealNode boot(KubernetesRelease release) throws IOException {
    int number = nodes.size() + 1;
    RealNode node =
        RealNode.boot(
            number,
            folder.resolve("nodes/node" + number),
            new RealNode.SharedSettings(
                project.resolve("testing/e2e/node"),
                NodeRootFileSystem.with(List.of("curl"), cache.resolve("kubeadm")),
                release.binaries(),
                images.pauseArchive(),
                TestImages.PAUSE,
                ImageRegistry.ADDRESS,
                MAX_NODES));
    nodes.add(node);
    started.push(node);
    // The logs of the control plane, the operator and the steps are on a tmpfs.
    started.push(
        () ->
            new ChildProcess(
                    List.of("cp", "-r", node.written("var/log") + "/.", node.logs().toString()))
                .run());
    await(node.name() + " has booted", () -> node.run("true"), _ -> true);
    return node;
  }

  private Path kubeconfig() {
    return folder.resolve("kubeconfig");
  }

  private ImageLayout layout(String name) throws IOException {
    return new ImageLayout(project.resolve("target/images", name));
  }
}
