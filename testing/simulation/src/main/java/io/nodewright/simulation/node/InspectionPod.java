package io.nodewright.simulation.node;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.nodewright.api.Keys;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.engine.lifecycle.Inspection;
import io.nodewright.engine.lifecycle.PackageRef;
import java.util.Optional;
import java.util.SortedMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The inspection that a Pod runs, read from its labels and annotations.
public record InspectionPod(Inspection kind, String nodeWright, PackageRef ref) {

  /// An agent that predates inspections. It exits with 0 and reports nothing.
  public static final String EARLIER_AGENT = "example/earlier-agent:6.0.0";

  /// The `MODE` of a package whose `needs-interrupt` step also judges its uninstall.
  public static final String JUDGES_UNINSTALL = "judges-uninstall";

  /// The `MODE` of a package that answers as `os-updates` does. A hand edit is a pending update.
  public static final String REPORTS_UPDATES = "reports-updates";

  /// Whether the Pod belongs to a package that judges its uninstall.
  static boolean judgesUninstall(Pod pod) {
    return pod.getSpec().getInitContainers().stream()
        .flatMap(container -> container.getEnv().stream())
        .anyMatch(each -> JUDGES_UNINSTALL.equals(each.getValue()));
  }

  /// Empty for any other Pod.
  static Optional<InspectionPod> of(Pod pod) {
    return Inspection.of(
            NullDefaults.map(pod.getMetadata().getLabels()).getOrDefault(Keys.STAGE, ""))
        .map(
            kind -> {
              JsonNode json =
                  JsonMapper.shared()
                      .readTree(pod.getMetadata().getAnnotations().get(Keys.PACKAGE));
              return new InspectionPod(
                  kind,
                  json.path("skyhook").stringValue(),
                  new PackageRef(
                      json.path("name").stringValue(), json.path("version").stringValue()));
            });
  }

  /// The agent's termination message.
  ///
  /// @param error whether the package's steps could not run
  String report(Host host, Container agent, SortedMap<String, String> config, boolean error) {
    if (ImageCache.imageId(agent.getImage()).equals(ImageCache.imageId(EARLIER_AGENT))) {
      return "";
    }
    var installation = new Host.PackageInstallKey(nodeWright, ref.name());
    Host.InstalledFiles wanted =
        agent.getEnv().stream().anyMatch(each -> each.getName().equals("NODEWRIGHT_UNINSTALL"))
            ? Host.InstalledFiles.NOTHING
            : new Host.InstalledFiles(ref.version(), config, ref.version());
    if (!error
        && kind != Inspection.PREFLIGHT
        && agent.getEnv().stream().anyMatch(each -> REPORTS_UPDATES.equals(each.getValue()))) {
      return updates(host.drifted(installation, wanted), !host.loaded(installation, wanted));
    }
    String result =
        switch (kind) {
          case PREFLIGHT, NONE -> error ? "invalid" : "valid";
          case NEEDS_INTERRUPT, STILL_NEEDS_INTERRUPT ->
              error ? "interrupt" : need(host, installation, wanted);
          case RECHECK ->
              error
                  ? "unknown"
                  : host.drifted(installation, wanted) ? "drifted\n  a file differs" : "clean";
        };
    return "result=" + result + (error ? " error=true\n  a step could not start" : "");
  }

  private String updates(boolean pending, boolean reboot) {
    String result =
        kind == Inspection.RECHECK
            ? (pending || reboot ? "drifted" : "clean")
                + "\n  nodewright.pending="
                + (pending ? 1 : 0)
            : (reboot && (!pending || kind == Inspection.STILL_NEEDS_INTERRUPT)
                    ? "interrupt"
                    : "live")
                + "\n  nodewright.pin=files";
    return "result=" + result + (reboot ? "\n  nodewright.reboot=1" : "");
  }

  private static String need(
      Host host, Host.PackageInstallKey installation, Host.InstalledFiles wanted) {
    if (host.loaded(installation, wanted)) {
      return "live";
    }
    // An uninstall is asked only once, so it gives its final answer.
    boolean written =
        wanted.equals(Host.InstalledFiles.NOTHING) || host.installed(installation).equals(wanted);
    return switch (host.activation(wanted)) {
      case LIVE -> "live";
      case DRAIN -> "drain";
      case INTERRUPT, VARYING -> "interrupt";
      case LATE_DRAIN -> written ? "drain" : "live";
      case LATE_INTERRUPT -> written ? "interrupt" : "live";
    };
  }
}
