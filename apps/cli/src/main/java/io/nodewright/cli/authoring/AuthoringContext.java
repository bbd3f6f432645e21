package io.nodewright.cli.authoring;

import io.nodewright.cli.console.Console;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.cli.console.OutputFormat;
import io.nodewright.cli.console.UsageFailure;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/// The console, global flags and environment that the package authoring commands share.
///
/// @param interactive whether a terminal is attached, so that the user can be prompted
public record AuthoringContext(
    Console console,
    Supplier<OutputFormat> format,
    BooleanSupplier dryRun,
    BooleanSupplier interactive,
    Map<String, String> environment) {

  public AuthoringContext {
    environment = Map.copyOf(environment);
  }

  /// Returns the arguments if there are exactly `count`.
  ///
  /// @throws UsageFailure otherwise
  static List<String> requireArguments(List<String> arguments, int count) {
    if (arguments.size() != count) {
      throw new UsageFailure(
          "accepts %d argument(s), received %d".formatted(count, arguments.size()));
    }
    return arguments;
  }

  /// Prints JSON or YAML, as selected by `--output`.
  void printDocument(JsonNode document) {
    JsonYamlPrinter.print(console, format.get(), document);
  }

  /// Converts an I/O error to a one-line message.
  public static Failure failure(IOException e) {
    String text = String.valueOf(e.getMessage());
    return switch (e) {
      case NoSuchFileException missing ->
          new Failure(missing.getFile() + ": no such file or directory");
      case AccessDeniedException denied -> new Failure(denied.getFile() + ": permission denied");
      case NotDirectoryException file -> new Failure(file.getFile() + ": not a directory");
      case FileAlreadyExistsException file -> new Failure(file.getFile() + ": already exists");
      case FileSystemException file when file.getReason() == null ->
          new Failure(file.getFile() + ": " + e.getClass().getSimpleName());
      default -> new Failure(text.replace('\n', ' '));
    };
  }
}
