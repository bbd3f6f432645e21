package io.nodewright.cli.authoring;

import io.nodewright.cli.console.Failure;
import io.nodewright.library.Catalog;
import io.nodewright.library.LibraryPackage;
import io.nodewright.library.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Resolves an argument that is either a directory or an image of the standard library.
final class PackageSource {
  private PackageSource() {}

  static LibraryPackage resolve(String reference) {
    try {
      return Catalog.resolve(reference);
    } catch (IllegalArgumentException e) {
      throw new Failure(String.valueOf(e.getMessage()));
    }
  }

  /// Returns `argument` if it is a directory path. If it names a library package, returns a copy of
  /// that package under `work`.
  static Path directory(Path argument, Path work) throws IOException {
    if (!inLibrary(argument.toString())) {
      return argument;
    }
    Path copy = Files.createTempDirectory(work, "library");
    resolve(argument.toString()).writeTo(copy);
    return copy;
  }

  /// Rejects config that admission would reject.
  static void requireValid(String argument, Map<String, String> config) {
    List<Problem> problems = inLibrary(argument) ? resolve(argument).validate(config) : List.of();
    if (!problems.isEmpty()) {
      throw new Failure(
          problems.stream().map(Problem::message).collect(Collectors.joining("; also ")));
    }
  }

  private static boolean inLibrary(String argument) {
    return Catalog.isLibraryImage(argument)
        || (!Files.exists(Path.of(argument))
            && Catalog.names().contains(argument.split(":", 2)[0]));
  }
}
