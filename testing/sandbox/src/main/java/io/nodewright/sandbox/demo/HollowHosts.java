package io.nodewright.sandbox.demo;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.Keys;
import io.nodewright.isolation.IsolationProblem;
import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.hollow.HollowStep;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Hollow nodes that give the answers of the `host` package, for a machine that cannot run it.
final class HollowHosts implements DemoHosts, HollowStep.Rule {
  private static final HollowStep.Rule SUCCESS = HollowStep.succeedAfter(Duration.ofMillis(100));

  private final DemoNodes nodes;
  private final IsolationProblem problem;
  private final Set<String> withArgument = ConcurrentHashMap.newKeySet();
  private volatile @Nullable Sandbox sandbox;

  HollowHosts(int count, IsolationProblem problem) {
    this.nodes = DemoNodes.numbered("hollow-", count);
    this.problem = problem;
  }

  @Override
  public DemoNodes nodes() {
    return nodes;
  }

  @Override
  public SandboxOptions addTo(SandboxOptions options) {
    return options
        .withHollowNodes(nodes.names().size())
        .withHollow(this, options.hollowReporting());
  }

  @Override
  public void prepare(Sandbox started) {
    sandbox = started;
    withArgument.addAll(nodes.withArgument());
  }

  @Override
  public HollowStep of(Pod pod, Container container, int attempt) {
    if ("interrupt".equals(pod.getMetadata().getLabels().get(Keys.STAGE))) {
      withArgument.add(pod.getSpec().getNodeName());
    }
    boolean fails = container.getArgs().contains("config") && mountsTypo(pod);
    return fails ? new HollowStep(Duration.ZERO, 1) : SUCCESS.of(pod, container, attempt);
  }

  @Override
  public boolean needsInterrupt(Pod pod) {
    return !withArgument.contains(pod.getSpec().getNodeName());
  }

  private boolean mountsTypo(Pod pod) {
    var configMaps =
        Objects.requireNonNull(sandbox)
            .client()
            .configMaps()
            .inNamespace(pod.getMetadata().getNamespace());
    return pod.getSpec().getVolumes().stream()
        .filter(volume -> volume.getConfigMap() != null)
        .map(volume -> configMaps.withName(volume.getConfigMap().getName()).get())
        .filter(Objects::nonNull)
        .anyMatch(map -> map.getData().getOrDefault("sysctl.conf", "").contains(Demo.TYPO));
  }

  @Override
  public void report(Sandbox started, PrintStream out) {
    out.println(
        "No host was changed: the package's steps, its failure and the reboots were simulated.");
    out.println("The control plane, the operator, the cordons and the evictions were real.");
    out.println("For real hosts, " + problem.remedy());
  }
}
