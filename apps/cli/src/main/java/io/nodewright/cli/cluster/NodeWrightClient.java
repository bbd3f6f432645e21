package io.nodewright.cli.cluster;

import io.nodewright.api.Keys;
import io.nodewright.api.internal.edit.Lookup;
import io.nodewright.api.resource.NodeWrightViews;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.engine.revision.RevisionView;
import io.nodewright.engine.snapshot.NodeWrightView;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Reads and writes NodeWrights.
public final class NodeWrightClient {

  private static final String PATH = "/apis/" + Keys.GROUP_VERSION + "/nodewrights";
  private static final JsonMapper JSON = new JsonMapper();

  private static final int MAX_TRIES = 10;

  private final ApiClient api;

  private final Supplier<Collection<RevisionView>> revisions;

  /// A client that returns NodeWrights as they are stored.
  public NodeWrightClient(ApiClient api) {
    this(api, List::of);
  }

  /// A client that returns each rolled-back NodeWright with the packages of the revision that it
  /// was rolled back to, instead of those in its spec.
  ///
  /// @param revisions called only for a rolled-back NodeWright
  public NodeWrightClient(ApiClient api, Supplier<Collection<RevisionView>> revisions) {
    this.api = api;
    this.revisions = revisions;
  }

  private NodeWrightView view(NodeWright stored) {
    NodeWrightView view = NodeWrightViews.of(stored);
    return view.annotations().automatic().from().isEmpty() ? view : view.inEffect(revisions.get());
  }

  /// A stored NodeWright, as JSON and parsed. Both have the spec's packages, even after an
  /// automatic rollback.
  public record Manifest(ObjectNode json, NodeWrightView view) {}

  /// The NodeWright as it is stored.
  ///
  /// @throws Failure if the NodeWright does not exist
  public Manifest manifest(String name) {
    try {
      byte[] stored = api.get(PATH + "/" + ApiClient.encoded(name));
      return new Manifest(
          (ObjectNode) JSON.readTree(stored),
          NodeWrightViews.of(api.typed(stored, NodeWright.class)));
    } catch (ApiFailure e) {
      throw e.notFound() ? missing(name) : e;
    }
  }

  /// Sends a merge patch, provided that the spec is still the one in `seen`. Status updates in the
  /// meantime do not matter.
  ///
  /// @return the NodeWright as the patch left it
  /// @throws Failure if the spec has changed
  public NodeWrightView mergeIfSameSpec(NodeWrightView seen, ObjectNode patch) {
    for (int tries = 1; ; tries++) {
      NodeWrightView now = manifest(seen.name()).view();
      if (!now.uid().equals(seen.uid()) || now.generation() != seen.generation()) {
        throw new Failure(
            "nodewright \"%s\" has changed in the meantime; run the command again"
                .formatted(seen.name()));
      }
      patch.withObjectProperty("metadata").put("resourceVersion", now.resourceVersion());
      try {
        byte[] stored = merge(PATH + "/" + ApiClient.encoded(seen.name()), seen.name(), patch);
        return NodeWrightViews.of(api.typed(stored, NodeWright.class));
      } catch (ApiFailure e) {
        if (!e.conflict() || tries == MAX_TRIES) {
          throw e;
        }
      }
    }
  }

  /// Reads a NodeWright.
  ///
  /// @throws Failure if it does not exist
  public NodeWrightView get(String name) {
    return find(name).orElseThrow(() -> missing(name));
  }

  /// Like [#get], for a NodeWright that was seen before: a temporary 404 stays an [ApiFailure].
  public NodeWrightView getAgain(String name) {
    try {
      return fetch(name);
    } catch (ApiFailure e) {
      throw e.notFound() && !e.temporary() ? missing(name) : e;
    }
  }

  private NodeWrightView fetch(String name) {
    return view(api.object(PATH + "/" + ApiClient.encoded(name), NodeWright.class));
  }

  public static Failure missing(String name) {
    return new Failure("nodewright \"" + name + "\" not found");
  }

  public Optional<NodeWrightView> find(String name) {
    try {
      return Optional.of(fetch(name));
    } catch (ApiFailure e) {
      if (e.notFound()) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /// Reads a NodeWright, and returns an API error as a value instead of throwing it.
  public Lookup lookUp(String name) {
    try {
      return find(name).<Lookup>map(Lookup.Found::new).orElseGet(Lookup.NotFound::new);
    } catch (ApiFailure e) {
      return new Lookup.Unreadable(e.line());
    }
  }

  /// A NodeWright's status as raw JSON, with the resourceVersion at which it was read.
  public record StoredStatus(JsonNode status, String resourceVersion) {}

  /// Reads a NodeWright's raw status.
  ///
  /// @throws Failure if the NodeWright does not exist
  public StoredStatus stored(String name) {
    try {
      JsonNode whole = api.json(PATH + "/" + ApiClient.encoded(name));
      return new StoredStatus(
          whole.path("status"), whole.path("metadata").path("resourceVersion").stringValue(""));
    } catch (ApiFailure e) {
      throw e.notFound() ? missing(name) : e;
    }
  }

  public JsonNode status(String name) {
    return stored(name).status();
  }

  public void names(Consumer<String> each) {
    api.names(PATH, each);
  }

  public void packages(String name, Consumer<String> each) {
    JsonNode whole = api.json(PATH + "/" + ApiClient.encoded(name));
    whole.path("spec").path("packages").propertyNames().forEach(each);
  }

  public SortedMap<String, NodeWrightView> list() {
    SortedMap<String, NodeWrightView> all = new TreeMap<>();
    api.items(
        PATH,
        item -> {
          NodeWrightView view =
              view(
                  api.typed(
                      JSON.writeValueAsString(item).getBytes(StandardCharsets.UTF_8),
                      NodeWright.class));
          all.put(view.name(), view);
        });
    return all;
  }

  /// Creates the NodeWright, and returns its name.
  public String create(ObjectNode manifest) {
    api.write("POST", PATH, manifest);
    return manifest.at("/metadata/name").stringValue();
  }

  /// Deletes the NodeWright, if it still exists.
  public void delete(String name) {
    try {
      api.write("DELETE", PATH + "/" + ApiClient.encoded(name), JsonYamlPrinter.object());
    } catch (ApiFailure e) {
      if (!e.notFound()) {
        throw e;
      }
    }
  }

  /// Sets an annotation. The patch changes a single key, so it needs no resourceVersion.
  public void annotate(String name, String key, String value) {
    ObjectNode patch = JsonYamlPrinter.object();
    patch.putObject("metadata").putObject("annotations").put(key, value);
    merge(PATH + "/" + ApiClient.encoded(name), name, patch);
  }

  public void unannotate(String name, String key) {
    ObjectNode patch = JsonYamlPrinter.object();
    patch.putObject("metadata").putObject("annotations").putNull(key);
    merge(PATH + "/" + ApiClient.encoded(name), name, patch);
  }

  public void mergeStatus(String name, JsonNode patch) {
    merge(PATH + "/" + ApiClient.encoded(name) + "/status", name, patch);
  }

  private byte[] merge(String path, String name, JsonNode patch) {
    try {
      return api.merge(path, patch);
    } catch (ApiFailure e) {
      throw e.notFound() ? missing(name) : e;
    }
  }
}
