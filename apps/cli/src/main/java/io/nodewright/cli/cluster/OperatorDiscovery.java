package io.nodewright.cli.cluster;

import io.nodewright.cli.console.Console;
import io.nodewright.cli.console.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// Finds the operator's namespace and Deployment on first use, and caches the result.
public final class OperatorDiscovery {

  private static final String DEFAULT = "nodewright";
  private static final String LEGACY = "skyhook";
  private static final String LABEL = "control-plane%3Dcontroller-manager";

  private final ApiClient api;
  private final Console console;
  private final String given;
  private final String pluginVersion;
  private @Nullable Location found;

  /// @param given the value of `--namespace`; empty if it was not set
  public OperatorDiscovery(ApiClient api, Console console, String given, String pluginVersion) {
    this.api = api;
    this.console = console;
    this.given = given;
    this.pluginVersion = pluginVersion;
  }

  private record Location(String namespace, List<OperatorDeployment> deployments) {}

  /// The operator's namespace. If no Deployment is found, `--namespace` or else the default.
  public String namespace() {
    return found().namespace();
  }

  /// The operator's Deployment; empty if it is not found or access is forbidden.
  public Optional<OperatorDeployment> deployment() {
    return found().deployments().stream().findFirst();
  }

  /// The operator's Deployment.
  ///
  /// @throws Failure if it is not found or cannot be read
  public OperatorDeployment required() {
    Location known = found();
    if (!known.deployments().isEmpty()) {
      return known.deployments().getFirst();
    }
    in(known.namespace()); // list again, to throw any 403 that discovery ignored
    throw new Failure("no operator deployment found in namespace \"" + known.namespace() + "\"");
  }

  private Location found() {
    Location known = found;
    if (known == null) {
      known = discover();
      found = known;
      known.deployments().stream().findFirst().ifPresent(this::warnIfNewer);
      console.detail(
          "operator namespace: "
              + known.namespace()
              + (known.deployments().isEmpty() ? " (no Deployment found)" : ""));
    }
    return known;
  }

  private void warnIfNewer(OperatorDeployment operator) {
    if (OperatorVersion.isVersion(pluginVersion)
        && !operator.version().isEmpty()
        && OperatorVersion.lower(pluginVersion, operator.version())) {
      console.warning(
          "the operator (%s) is newer than this plugin (%s), which may misread its state; upgrade the plugin"
              .formatted(operator.version(), pluginVersion));
    }
  }

  /// Uses `--namespace` if given; otherwise tries `nodewright`, `skyhook`, then all namespaces.
  private Location discover() {
    if (!given.isEmpty()) {
      return new Location(given, readableIn(given));
    }
    List<OperatorDeployment> usual = readableIn(DEFAULT);
    if (!usual.isEmpty()) {
      return new Location(DEFAULT, usual);
    }
    List<OperatorDeployment> legacy = readableIn(LEGACY);
    if (!legacy.isEmpty()) {
      console.note(
          "operator found in legacy namespace \"skyhook\"; new installs default to"
              + " \"nodewright\" (pass --namespace skyhook to hide this note)");
      return new Location(LEGACY, legacy);
    }
    return searchAllNamespaces();
  }

  private Location searchAllNamespaces() {
    List<OperatorDeployment> all = new ArrayList<>();
    try {
      all.addAll(list("/apis/apps/v1/deployments"));
    } catch (ApiFailure e) {
      console.detail("cannot list Deployments in other namespaces: " + e.line());
    }
    TreeMap<String, OperatorDeployment> byNamespace = new TreeMap<>();
    all.forEach(each -> byNamespace.putIfAbsent(each.namespace(), each));
    if (byNamespace.isEmpty()) {
      return new Location(DEFAULT, List.of());
    }
    String first = byNamespace.firstKey();
    if (byNamespace.size() > 1) {
      console.warning(
          "operators found in several namespaces (%s); using \"%s\""
              .formatted(String.join(", ", byNamespace.keySet()), first));
    }
    return new Location(first, List.of(byNamespace.firstEntry().getValue()));
  }

  /// Treats a namespace in which listing is forbidden as empty.
  private List<OperatorDeployment> readableIn(String namespace) {
    try {
      return in(namespace);
    } catch (ApiFailure e) {
      if (e.forbidden()) {
        console.detail(e.line());
        return List.of();
      }
      throw e;
    }
  }

  private List<OperatorDeployment> in(String namespace) {
    return list("/apis/apps/v1/namespaces/" + ApiClient.encoded(namespace) + "/deployments");
  }

  private List<OperatorDeployment> list(String path) {
    List<OperatorDeployment> ours = new ArrayList<>();
    for (JsonNode each : api.json(path + "?labelSelector=" + LABEL).path("items")) {
      if (OperatorDeployment.isOperator(each)) {
        ours.add(OperatorDeployment.of(each));
      }
    }
    return ours;
  }
}
