package io.nodewright.sandbox;

import io.nodewright.sandbox.controlplane.ClusterNetwork;
import io.nodewright.sandbox.controlplane.ControlPlane;
import io.nodewright.sandbox.controlplane.ControlPlaneSettings;
import io.nodewright.sandbox.process.ProcessIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/// Starts sandboxes for tests. Sandboxes in one JVM reuse a control plane, which is emptied between
/// them, because starting one takes more CPU time than most tests.
///
/// The product's CRDs are already installed. A test that needs a cluster without them, or that
/// tampers with etcd, calls [Sandbox#start].
public final class TestSandboxes {

  private static final Deque<PooledControlPlane> IDLE = new ConcurrentLinkedDeque<>();
  private static boolean operatorTrained;

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> IDLE.forEach(PooledControlPlane::stop)));
  }

  private record PooledControlPlane(ControlPlane plane, TestFolder folder, ClusterReset reset) {
    void stop() {
      try {
        reset.close();
        plane.close();
        folder.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private TestSandboxes() {}

  /// Like [Sandbox#start], but reuses an idle control plane unless `options` need different flags.
  public static Sandbox start(SandboxOptions options) throws IOException {
    SandboxOptions plain = SandboxOptions.in(options.folder());
    if (options.audit()
        || options.workloads()
        || options.kubernetes() != plain.kubernetes()
        || !options.nodeGrace().equals(plain.nodeGrace())) {
      Sandbox sandbox = Sandbox.start(options);
      sandbox.installCrds();
      return sandbox;
    }
    PooledControlPlane idle = IDLE.poll();
    PooledControlPlane plane = idle == null ? startPlane() : idle;
    Files.createDirectories(options.folder());
    return Sandbox.start(options, plane.plane(), () -> release(plane, options.folder()));
  }

  /// As [#start], for a test that runs the operator. The first call in a build also creates the
  /// operator's AOT cache, unless `NODEWRIGHT_TEST_AOT` is `false`.
  public static Sandbox startForOperator(SandboxOptions options) throws IOException {
    synchronized (TestSandboxes.class) {
      if (!operatorTrained && !"false".equals(System.getenv("NODEWRIGHT_TEST_AOT"))) {
        operatorTrained = true;
        OperatorWarmUp.createAotCache();
      }
    }
    return start(options);
  }

  private static PooledControlPlane startPlane() throws IOException {
    TestFolder folder = new TestFolder();
    SandboxOptions options = SandboxOptions.in(folder.path());
    ControlPlane plane =
        ControlPlane.start(
            new ControlPlaneSettings(
                folder.path(),
                options.provideBinaries(),
                options.nodeGrace(),
                false,
                false,
                ClusterNetwork.HERE));
    try (Sandbox sandbox = Sandbox.start(options, plane, () -> {})) {
      sandbox.installCrds();
      return new PooledControlPlane(plane, folder, new ClusterReset(sandbox.clientConfig()));
    }
  }

  private static void release(PooledControlPlane plane, Path folder) throws IOException {
    boolean reusable =
        !plane.plane().processes().containsValue(0L)
            && !anyProcessRuns(folder.resolve("pids"))
            && plane.reset().run();
    if (reusable) {
      IDLE.push(plane);
    } else {
      plane.stop();
    }
  }

  /// Whether a process in `pids` still runs. A leftover operator would disturb the next test.
  private static boolean anyProcessRuns(Path pids) throws IOException {
    if (!Files.isDirectory(pids)) {
      return false;
    }
    try (DirectoryStream<Path> files = Files.newDirectoryStream(pids)) {
      for (Path file : files) {
        if (ProcessIdentity.read(file).filter(ProcessIdentity::alive).isPresent()) {
          return true;
        }
      }
    }
    return false;
  }
}
