package io.nodewright.sandbox.demo;

import io.nodewright.sandbox.Sandbox;
import io.nodewright.sandbox.SandboxNode;
import io.nodewright.sandbox.SandboxOptions;
import io.nodewright.sandbox.process.Await;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Hosts on which the package really runs. The result is read from each host's `/proc`.
final class IsolatedHosts implements DemoHosts {
  private static final String ROW = "%-9s %-15s %-12s %-22s %-8s %s%n";
  private static final Duration BOOT_TIMEOUT = Duration.ofMinutes(2);

  private final DemoNodes nodes;
  private final List<HostState> before = new ArrayList<>();

  IsolatedHosts(int count) {
    nodes = DemoNodes.numbered("node-", count);
  }

  private record HostState(String node, String swappiness, boolean hasArgument, String bootId) {
    static HostState read(SandboxNode node) throws IOException {
      Path proc =
          node.liveRoot()
              .orElseThrow(() -> new IllegalStateException(node.name() + " is down"))
              .resolve("proc");
      return new HostState(
          node.name(),
          Files.readString(proc.resolve("sys/vm/swappiness")).strip(),
          Files.readString(proc.resolve("cmdline")).contains(Demo.ARGUMENT),
          Files.readString(proc.resolve("sys/kernel/random/boot_id")).substring(0, 8));
    }
  }

  @Override
  public DemoNodes nodes() {
    return nodes;
  }

  @Override
  public SandboxOptions addTo(SandboxOptions options) {
    return options.withNodes(nodes.names().size());
  }

  @Override
  public void prepare(Sandbox sandbox) throws IOException {
    for (String name : nodes.withArgument()) {
      SandboxNode node = sandbox.node(name);
      Path defaults = Files.createDirectories(node.file("/etc/default")).resolve("grub");
      Files.writeString(defaults, "GRUB_CMDLINE_LINUX=\"" + Demo.ARGUMENT + "\"\n");
      Files.delete(node.file("/boot/grub/grub.cfg")); // the next boot generates it again
      String firstBoot = reportedBootId(sandbox, name);
      node.reset();
      Await.until(
          name + " has booted",
          BOOT_TIMEOUT,
          () -> !reportedBootId(sandbox, name).equals(firstBoot));
    }
    for (String name : nodes.names()) {
      before.add(HostState.read(sandbox.node(name)));
    }
  }

  private static String reportedBootId(Sandbox sandbox, String node) {
    return sandbox.client().nodes().withName(node).require().getStatus().getNodeInfo().getBootID();
  }

  @Override
  public void report(Sandbox sandbox, PrintStream out) throws IOException {
    List<String> wrong = new ArrayList<>();
    out.println("Before and after, read from the hosts:");
    out.printf(ROW, "NODE", Demo.SYSCTL, Demo.ARGUMENT, "BOOT ID", "REBOOTS", "PODS EVICTED");
    for (HostState old : before) {
      SandboxNode node = sandbox.node(old.node());
      HostState now = HostState.read(node);
      int reboots = Collections.frequency(node.systemctlCalls(), "reboot");
      long evicted = new DemoWorkloads(sandbox).evictionsFrom(node.name());
      boolean sameBoot = now.bootId().equals(old.bootId());
      out.printf(
          ROW,
          node.name(),
          change(old.swappiness(), now.swappiness()),
          change(old.hasArgument() ? "yes" : "no", now.hasArgument() ? "yes" : "no"),
          change(old.bootId(), now.bootId()),
          reboots,
          evicted);
      boolean tuned = now.hasArgument() && now.swappiness().equals(Demo.SYSCTL_VALUE);
      boolean leastDisruption = old.hasArgument() ? sameBoot && evicted == 0 : reboots == 1;
      if (!tuned || !leastDisruption) {
        wrong.add(node.name());
      }
    }
    if (!wrong.isEmpty()) {
      throw new IllegalStateException(
          "these hosts lack a setting, or were disrupted needlessly: " + String.join(", ", wrong));
    }
    out.println(
        before.size() == 1
            ? "The host is changed."
            : "All " + before.size() + " hosts are changed.");
  }

  private static String change(String from, String to) {
    return from.equals(to) ? from : from + " -> " + to;
  }
}
