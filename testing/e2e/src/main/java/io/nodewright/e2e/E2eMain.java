package io.nodewright.e2e;

import io.nodewright.e2e.cluster.Distribution;
import io.nodewright.e2e.cluster.ImageRegistry;
import io.nodewright.e2e.cluster.RealCluster;
import io.nodewright.e2e.cluster.ReleasePublisher;
import io.nodewright.e2e.cluster.TestImages;
import io.nodewright.e2e.machine.Prerequisites;
import io.nodewright.oci.image.ImageLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Entry point of `nodewright e2e`.
@Command(
    name = "e2e",
    description = {
      "Test the images, the packaged chart and the plugin archive on real kubelets on this machine.",
      "Needs Linux and root."
    },
    mixinStandardHelpOptions = true)
public final class E2eMain implements Callable<Integer> {
  @Option(
      names = "--nodes",
      description = "Number of nodes (default: ${DEFAULT-VALUE}).",
      defaultValue = "3")
  private int nodes = 3;

  @Option(
      names = "--folder",
      paramLabel = "DIR",
      description =
          "Working directory; emptied first, and keeps the logs (default: ${DEFAULT-VALUE}).",
      defaultValue = "/tmp/nodewright-e2e")
  private Path folder = Path.of("/tmp/nodewright-e2e");

  @Option(
      names = "--built",
      description = "Use what is in target/images and dist instead of building it.")
  private boolean built;

  @Option(
      names = "--parts",
      split = ",",
      paramLabel = "PART",
      description =
          "Run only these parts: ${COMPLETION-CANDIDATES}. The default runs all of them and also"
              + " checks for unused RBAC permissions.")
  private List<OptionalScenario> parts = List.of();

  @Option(
      names = "--published",
      description =
          "Publish a signed release to the cluster's registry, verify it, and install from there.")
  private boolean published;

  @Option(
      names = "--idle",
      description = "Start the nodes and the registry, install nothing, and run until interrupted.")
  private boolean idle;

  @Option(names = "--kubeadm", description = "Instead of the parts, upgrade a kubeadm cluster.")
  private boolean kubeadm;

  private E2eMain() {}

  /// Exits with 0 if every part passed, 1 if one failed, and 2 if this machine cannot run them.
  public static void main(String[] arguments) {
    if (System.getProperty("logback.configurationFile") == null) {
      System.setProperty("logback.configurationFile", "io/nodewright/sandbox/sandbox-logback.xml");
    }
    System.exit(
        new CommandLine(new E2eMain())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .execute(arguments));
  }

  @Override
  public Integer call() {
    if (kubeadm && (idle || published || !parts.isEmpty() || nodes != 3)) {
      System.err.println("e2e: --kubeadm can be combined only with --built and --folder");
      return 2;
    }
    List<String> missing = Prerequisites.missing();
    if (!missing.isEmpty()) {
      System.err.println("e2e: cannot run real nodes on this machine. It needs:");
      missing.forEach(one -> System.err.println("  " + one));
      return 2;
    }
    try {
      runSuite();
      System.out.println("e2e: passed");
      return 0;
    } catch (Exception e) {
      System.out.println("e2e: FAILED: " + e.getMessage());
      System.out.println("e2e: logs are in " + folder);
      return 1;
    }
  }

  private void runSuite() throws Exception {
    PhaseTimer phases = new PhaseTimer(System.out);
    EnumSet<OptionalScenario> selected =
        parts.isEmpty() ? EnumSet.allOf(OptionalScenario.class) : EnumSet.copyOf(parts);
    Path project = Path.of(System.getProperty("project.root", ".")).toAbsolutePath().normalize();
    Path images = project.resolve("target/images");
    Artifacts artifacts = new Artifacts(built);
    phases.run("images built", () -> artifacts.images(images));
    phases.run("archives built", () -> artifacts.archives(project));
    if (kubeadm) {
      new KubeadmSuite(project, folder.toAbsolutePath(), cacheDirectory(), phases).run();
      return;
    }
    Path binaries = RealCluster.programs(selected.contains(OptionalScenario.ALERTS));
    ImageLayout agent = new ImageLayout(images.resolve("agent"));
    ImageLayout operator = new ImageLayout(images.resolve("operator"));
    try (RealCluster cluster = RealCluster.start(folder.toAbsolutePath(), binaries)) {
      TestImages others = new TestImages(folder.resolve("images"), agent);
      phases.run(
          "nodes ready",
          () -> {
            cluster.addNodes(nodes, project, cacheDirectory(), others);
            return nodes + " nodes";
          });
      phases.run(
          "images pushed",
          () -> {
            cluster.push(operator, agent, List.of(Suite.FIRST, Suite.SECOND), project, others);
            return "";
          });
      if (idle) {
        System.out.printf(
            "export KUBECONFIG=%s%nregistry (plain HTTP): %s%n",
            cluster.kubeconfig(), ImageRegistry.ADDRESS);
        Thread.currentThread().join();
      }
      Path target = cluster.folder().resolve("release");
      Distribution release =
          published
              ? ReleasePublisher.publish(project, target)
              : Distribution.install(project.resolve("dist"), target);
      new Suite(cluster, others, project, cacheDirectory(), release, phases, selected).run();
    }
  }

  private static Path cacheDirectory() throws IOException {
    String given = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
    Path caches =
        given.isEmpty() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(given);
    return Files.createDirectories(caches.resolve("nodewright-e2e"));
  }
}
