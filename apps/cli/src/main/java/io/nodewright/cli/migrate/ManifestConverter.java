package io.nodewright.cli.migrate;

import static io.nodewright.cli.migrate.YamlNodes.entries;
import static io.nodewright.cli.migrate.YamlNodes.get;
import static io.nodewright.cli.migrate.YamlNodes.items;
import static io.nodewright.cli.migrate.YamlNodes.key;
import static io.nodewright.cli.migrate.YamlNodes.text;

import io.nodewright.api.Keys;
import io.nodewright.api.legacy.Conversion;
import io.nodewright.api.legacy.LegacyKeys;
import io.nodewright.api.legacy.LegacyKind;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;

/// Converts a manifest's Skyhook API objects to the NodeWright API, and keeps all other text.
public final class ManifestConverter {

  /// Metadata fields that the API server sets. They appear in `kubectl get -o yaml` output, and
  /// must not be copied to another object.
  public static final Set<String> SERVER_FIELDS =
      Set.of(
          "uid", "resourceVersion", "generation", "creationTimestamp", "managedFields", "selfLink");

  static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
  private static final String LIST = "List";

  /// A converted manifest, and the number of objects in it that were converted.
  public record Result(String text, int objects) {

    /// Numbers of the lines that still name the legacy group, such as selectors and RBAC rules.
    public List<String> legacyLines() {
      List<String> lines = text.lines().toList();
      return IntStream.range(0, lines.size())
          .filter(i -> lines.get(i).contains(Keys.LEGACY_GROUP))
          .mapToObj(i -> Integer.toString(i + 1))
          .toList();
    }
  }

  private final YamlEditor editor;
  private final Set<Node> visited = new HashSet<>();
  private int objects;

  private ManifestConverter(YamlEditor editor) {
    this.editor = editor;
  }

  /// Converts a file's text.
  ///
  /// @throws io.nodewright.cli.console.Failure naming the line that cannot be converted
  public static Result convert(ManifestFile file) {
    YamlEditor editor = new YamlEditor(file.displayName(), file.text());
    ManifestConverter converter = new ManifestConverter(editor);
    editor.forEachDocument(converter::document);
    return new Result(editor.result(), converter.objects);
  }

  private void document(Node root) {
    object(root);
    visited.clear();
  }

  private void object(Node object) {
    if (!visited.add(object)) {
      return;
    }
    String apiVersion = text(object, "apiVersion");
    String kind = text(object, "kind");
    String suffix = kind.endsWith(LIST) ? LIST : "";
    if (!suffix.isEmpty()) {
      get(object, "items").ifPresent(list -> items(list).forEach(this::object));
    }
    if (!apiVersion.startsWith(Keys.LEGACY_PREFIX)) {
      return;
    }
    LegacyKind legacy =
        LegacyKind.named(kind.substring(0, kind.length() - suffix.length()))
            .filter(_ -> apiVersion.equals(LegacyKind.API_VERSION))
            .orElseThrow(
                () ->
                    editor.failure(
                        object,
                        "cannot convert kind \"%s\" of %s; expected Skyhook or DeploymentPolicy of %s"
                            .formatted(kind, apiVersion, LegacyKind.API_VERSION)));
    editor.requireUniqueKeys((MappingNode) object);
    editor.replace(get(object, "apiVersion").orElseThrow(), Keys.GROUP_VERSION);
    editor.replace(get(object, "kind").orElseThrow(), legacy.targetKind() + suffix);
    if (suffix.isEmpty()) {
      editor.removeEntries(object, each -> key(each).equals("status"));
      get(object, "metadata").ifPresent(this::metadata);
      get(object, "spec").ifPresent(this::spec);
      objects++;
    }
  }

  private void metadata(Node metadata) {
    // Drop the Skyhook finalizer: on a NodeWright, no controller would ever remove it.
    Predicate<Node> legacyFinalizer = each -> text(each).equals(Keys.LEGACY_FINALIZER);
    Predicate<NodeTuple> lastApplied = each -> key(each).equals(LAST_APPLIED);
    get(metadata, "finalizers").ifPresent(all -> editor.removeItems(all, legacyFinalizer));
    get(metadata, "annotations").ifPresent(all -> editor.removeEntries(all, lastApplied));
    get(metadata, "annotations").ifPresent(this::flowControl);
    editor.removeEntries(
        metadata,
        each ->
            switch (key(each)) {
              case "finalizers" -> emptied(items(each.getValueNode()), legacyFinalizer);
              case "annotations" -> emptied(entries(each.getValueNode()), lastApplied);
              default -> SERVER_FIELDS.contains(key(each));
            });
  }

  private void flowControl(Node annotations) {
    for (String current : LegacyKeys.FLOW_CONTROL) {
      for (NodeTuple entry : entries(annotations)) {
        if (key(entry).equals(LegacyKeys.of(current))) {
          if (get(annotations, current).isPresent()) {
            throw editor.failure(
                entry.getKeyNode(),
                "both %s and %s are set; remove one".formatted(key(entry), current));
          }
          editor.replace(entry.getKeyNode(), current);
        }
      }
    }
  }

  private void spec(Node spec) {
    Optional<Node> pause = get(spec, "pause");
    if (pause.isPresent() && !text(pause.get()).equalsIgnoreCase("false")) {
      throw editor.failure(
          pause.get(),
          "spec.pause is no longer read; replace it with the annotation %s: \"true\""
              .formatted(Keys.PAUSE));
    }
    editor.removeEntries(spec, each -> key(each).equals("pause"));
    get(spec, "packages").ifPresent(all -> entries(all).forEach(this::packageDefinition));
  }

  private void packageDefinition(NodeTuple entry) {
    Node definition = entry.getValueNode();
    editor.removeEntries(
        definition,
        each -> key(each).equals("name") && text(each.getValueNode()).equals(key(entry)));
    get(definition, "image").ifPresent(image -> image(image, text(definition, "version")));
  }

  private void image(Node image, String version) {
    String bare = Conversion.image(text(image), version);
    if (bare.contains("@")) {
      throw editor.failure(
          image, "image \"%s\" has an inline digest; move it to containerSHA".formatted(bare));
    }
    if (bare.lastIndexOf(':') > bare.lastIndexOf('/')) {
      throw editor.failure(
          image,
          "the tag of image \"%s\" differs from version \"%s\"; remove the tag, because the version is pulled as the tag"
              .formatted(bare, version));
    }
    editor.replace(image, bare);
  }

  private static <T> boolean emptied(List<T> members, Predicate<T> removed) {
    return !members.isEmpty() && members.stream().allMatch(removed);
  }
}
