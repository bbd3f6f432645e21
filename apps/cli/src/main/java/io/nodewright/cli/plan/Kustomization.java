package io.nodewright.cli.plan;

import io.nodewright.cli.migrate.ManifestFile;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// A kustomization among the input files. As with `kubectl apply -f`, it is not built.
///
/// @param ownFiles the file itself, and those that it uses as patches or data, which are not whole
///   objects
record Kustomization(Path directory, Set<Path> ownFiles) {
  private static final Set<String> NAMES =
      Set.of("kustomization.yaml", "kustomization.yml", "Kustomization");

  static Optional<Kustomization> of(ManifestFile file) {
    Path path = Path.of(file.name());
    if (!NAMES.contains(String.valueOf(path.getFileName()))) {
      return Optional.empty();
    }
    Set<Path> own = new HashSet<>(Set.of(absolute(path)));
    file.forEachDocument(
        (_, json) ->
            json.propertyStream()
                .filter(field -> !field.getKey().equals("resources"))
                .flatMap(field -> fileNames(field.getValue()))
                .forEach(name -> own.add(absolute(path.resolveSibling(name)))));
    return Optional.of(
        new Kustomization(Objects.requireNonNullElse(path.getParent(), Path.of(".")), own));
  }

  boolean owns(ManifestFile file) {
    return ownFiles.contains(absolute(Path.of(file.name())));
  }

  /// The command that plans what Kustomize would apply.
  String command() {
    return "kubectl kustomize %s | kubectl nodewright plan -f -".formatted(directory);
  }

  /// The YAML and JSON file names anywhere in `json`. Strips the `key=` prefix that a ConfigMap or
  /// Secret generator allows.
  private static Stream<String> fileNames(JsonNode json) {
    return json.isString()
        ? Stream.of(json.stringValue())
            .filter(text -> text.matches("(?i)\\P{Cc}*\\.(ya?ml|json)"))
            .map(text -> text.substring(text.indexOf('=') + 1))
        : json.valueStream().flatMap(Kustomization::fileNames);
  }

  private static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }
}
