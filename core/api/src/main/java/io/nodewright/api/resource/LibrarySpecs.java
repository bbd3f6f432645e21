package io.nodewright.api.resource;

import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.InterruptDefinition;
import io.nodewright.api.v1alpha1.PackageDefinition;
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

  /// The problems in a standard-library package's definition that can be found without a host.
  /// Empty for other packages.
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

  /// The standard-library package that the definition refers to; empty for any other image, or an
  /// unknown name or version.
  public static Optional<LibraryPackage> find(PackageDefinition stored) {
    String image = NullDefaults.text(stored.image());
    return Catalog.isLibraryImage(image)
        ? Catalog.find(image, NullDefaults.text(stored.version()))
        : Optional.empty();
  }

  /// The package's `configInterrupts`, plus an implied entry if its `needs-interrupt` step can
  /// evaluate config edits. That entry applies the package's `interrupt`, with `when: Required`, to
  /// all other keys. Users could not declare this for a key that they remove, because a declared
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
