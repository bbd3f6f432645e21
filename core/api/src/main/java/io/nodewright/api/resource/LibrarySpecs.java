package io.nodewright.api.resource;

import io.nodewright.api.v1alpha1.InterruptDefinition;
import io.nodewright.api.v1alpha1.PackageDefinition;
import io.nodewright.api.value.NullDefaults;
import io.nodewright.engine.lifecycle.ConfigKeyPattern;
import io.nodewright.library.Catalog;
import io.nodewright.library.LibraryPackage;
import io.nodewright.library.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The rules for entries of `spec.packages` that use the standard library.
public final class LibrarySpecs {
  private LibrarySpecs() {}

  /// The errors that can be found without a host; none for other packages.
  public static List<Problem> problems(PackageDefinition stored) {
    String image = NullDefaults.text(stored.image());
    if (!Catalog.isLibraryImage(image)) {
      return List.of();
    }
    if (!NullDefaults.text(stored.containerSHA()).isEmpty()) {
      return List.of(
          new Problem(
              "containerSHA",
              image
                  + " ships in the agent image, and has no digest of its own; remove containerSHA"));
    }
    return find(stored)
        .map(found -> found.validate(NullDefaults.map(stored.configMap())))
        .orElseGet(() -> List.of(Catalog.notFound(image, NullDefaults.text(stored.version()))));
  }

  /// Empty for any other image, and for an unknown name or version.
  public static Optional<LibraryPackage> find(PackageDefinition stored) {
    String image = NullDefaults.text(stored.image());
    return Catalog.isLibraryImage(image)
        ? Catalog.find(image, NullDefaults.text(stored.version()))
        : Optional.empty();
  }

  /// The package's `configInterrupts`. If it can judge edits, its `interrupt` is implied for all
  /// other keys, when required. Users could not declare that for a key that they remove, because an
  /// entry must match an existing key.
  public static Map<String, InterruptDefinition> configInterrupts(PackageDefinition stored) {
    Map<String, InterruptDefinition> declared = NullDefaults.map(stored.configInterrupts());
    InterruptDefinition own = stored.interrupt();
    Optional<LibraryPackage> found = find(stored).filter(LibraryPackage::judgesEdits);
    if (own == null || found.isEmpty() || declared.containsKey("*")) {
      return declared;
    }
    InterruptDefinition implied = new InterruptDefinition(own.type(), own.services(), "Required");
    Map<String, InterruptDefinition> all = new TreeMap<>(declared);
    all.put(ConfigKeyPattern.allExcept(declared.keySet()), implied);
    return all;
  }
}
