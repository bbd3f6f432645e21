package io.nodewright.cli.cluster;

import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.nodewright.api.Keys;
import io.nodewright.api.resource.ControllerRevisions;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.revision.Revisions;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/// Reads the ControllerRevisions in the operator's namespace.
public record RevisionClient(Lister api, String namespace) {
  /// Whether the NodeWright declares a rollback or its rollout can halt partway, so that the engine
  /// needs its revisions. Only then is a missing RBAC permission for revisions an error.
  public static boolean neededFor(NodeWrightView nodeWright) {
    return nodeWright.mayRollBack() || nodeWright.spec().rollout().mayHalt();
  }

  /// The revisions of all NodeWrights, by name.
  public SortedMap<String, RevisionView> all() {
    return byName(api.list(path(Keys.NAME), ControllerRevision.class, ControllerRevisions::view));
  }

  /// The revisions for a snapshot of these NodeWrights. They are read, if RBAC allows, even when
  /// [#neededFor] is false: a rollback can still have pending uninstalls after its annotation has
  /// been removed.
  public SortedMap<String, RevisionView> forSnapshot(Collection<NodeWrightView> nodeWrights) {
    return nodeWrights.stream().anyMatch(RevisionClient::neededFor)
        ? all()
        : byName(
            api.listIfAllowed(
                path(Keys.NAME), ControllerRevision.class, ControllerRevisions::view));
  }

  private static SortedMap<String, RevisionView> byName(List<RevisionView> revisions) {
    SortedMap<String, RevisionView> byName = new TreeMap<>();
    revisions.forEach(each -> byName.put(each.name(), each));
    return byName;
  }

  /// A NodeWright's revisions.
  ///
  /// @param packages each revision's `spec.packages` as it was written, by revision ID
  public record StoredRevisions(Revisions revisions, Map<String, JsonNode> packages) {
    public JsonNode packagesOf(RevisionView revision) {
      return Objects.requireNonNull(packages.get(revision.id()));
    }
  }

  public StoredRevisions of(NodeWrightView nodeWright) {
    List<RevisionView> views = new ArrayList<>();
    Map<String, JsonNode> packages = new HashMap<>();
    for (ControllerRevision each :
        api.list(
            path(Keys.NAME + "=" + nodeWright.name()), ControllerRevision.class, Optional::of)) {
      ControllerRevisions.view(each)
          .ifPresent(
              view -> {
                views.add(view);
                packages.put(view.id(), ControllerRevisions.packages(each).orElseThrow());
              });
    }
    return new StoredRevisions(Revisions.of(views, nodeWright.name(), nodeWright.uid()), packages);
  }

  private String path(String selector) {
    return "/apis/apps/v1/namespaces/"
        + namespace
        + "/controllerrevisions?labelSelector="
        + ApiClient.encoded(selector);
  }
}
