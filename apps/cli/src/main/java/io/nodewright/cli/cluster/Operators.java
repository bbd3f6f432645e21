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
public final class Operators {

  private static final String DEFAULT = "nodewright";
  private static final String LEGACY = "skyhook";
  private static final String LABEL = "control-plane%3Dcontroller-manager";

  private final ApiServer api;
  private final Console console;
  private final String given;
  private @Nullable Found found;

  /// @param given the value of `--namespace`; empty if it was not set
  public Operators(ApiServer api, Console console, String given) {
    this.api = api;
    this.console = console;
    this.given = given;
  }

  private record Found(String namespace, List<Deployed> deployments) {}

  /// The operator's namespace; `--namespace` or the default if no Deployment is found.
  public String namespace() {
    return found().namespace();
  }

  /// The operator's Deployment; empty if it is not found or access is forbidden.
  public Optional<Deployed> deployment() {
    return found().deployments().stream().findFirst();
  }

  /// The operator's Deployment.
  ///
  /// @throws Failure if it is not found or cannot be read
  public Deployed required() {
    Found known = found();
    if (!known.deployments().isEmpty()) {
      return known.deployments().getFirst();
    }
    in(known.namespace()); // throws the RBAC error, if that was the cause
    throw new Failure("no operator deployment found in namespace \"" + known.namespace() + "\"");
  }

  private Found found() {
    Found known = found;
    if (known == null) {
      known = discover();
      found = known;
      console.detail(
          "operator namespace: "
              + known.namespace()
              + (known.deployments().isEmpty() ? " (no Deployment found)" : ""));
    }
    return known;
  }

  /// Tries each source in order of precedence.
  private Found discover() {
    if (!given.isEmpty()) {
      return new Found(given, readableIn(given));
    }
    List<Deployed> usual = readableIn(DEFAULT);
    if (!usual.isEmpty()) {
      return new Found(DEFAULT, usual);
    }
    List<Deployed> legacy = readableIn(LEGACY);
    if (!legacy.isEmpty()) {
      console.note(
          "operator found in legacy namespace \"skyhook\"; new installs default to"
              + " \"nodewright\" (pass --namespace skyhook to hide this note)");
      return new Found(LEGACY, legacy);
    }
    return anywhere();
  }

  private Found anywhere() {
    List<Deployed> all = new ArrayList<>();
    try {
      all.addAll(list("/apis/apps/v1/deployments"));
    } catch (ApiFailure e) {
      console.detail("cannot list Deployments in other namespaces: " + e.line());
    }
    TreeMap<String, Deployed> byNamespace = new TreeMap<>();
    all.forEach(each -> byNamespace.putIfAbsent(each.namespace(), each));
    if (byNamespace.isEmpty()) {
      return new Found(DEFAULT, List.of());
    }
    String first = byNamespace.firstKey();
    if (byNamespace.size() > 1) {
      console.warning(
          "operators found in several namespaces (%s); using \"%s\""
              .formatted(String.join(", ", byNamespace.keySet()), first));
    }
    return new Found(first, List.of(byNamespace.firstEntry().getValue()));
  }

  /// Treats a namespace in which listing is forbidden as empty.
  private List<Deployed> readableIn(String namespace) {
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

  private List<Deployed> in(String namespace) {
    return list("/apis/apps/v1/namespaces/" + ApiServer.encoded(namespace) + "/deployments");
  }

  private List<Deployed> list(String path) {
    List<Deployed> ours = new ArrayList<>();
    for (JsonNode each : api.json(path + "?labelSelector=" + LABEL).path("items")) {
      if (Deployed.isOurs(each)) {
        ours.add(Deployed.of(each));
      }
    }
    return ours;
  }
}
