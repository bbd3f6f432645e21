package io.nodewright.cli.authoring;

import io.nodewright.cli.console.Failure;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An image name with its tag.
///
/// @param repository everything before the tag: registry, path and name
record ImageName(String repository, String tag) {

  private static final Pattern FORM =
      Pattern.compile(
          "(?<repository>[A-Za-z0-9][A-Za-z0-9._-]*(:[0-9]+)?(/[a-z0-9]+([._-]+[a-z0-9]+)*)*)"
              + ":(?<tag>[A-Za-z0-9_][A-Za-z0-9_.-]{0,127})");

  /// Parses `REGISTRY/PATH/NAME:TAG`; the registry and path are optional.
  ///
  /// @throws Failure if the text is malformed
  static ImageName parse(String text) {
    Matcher matcher = FORM.matcher(text);
    if (!matcher.matches()) {
      throw new Failure(
          "invalid image name \"%s\": expected name:tag, as in registry.example/team/kernel-tune:1.0.0"
              .formatted(text));
    }
    return new ImageName(matcher.group("repository"), matcher.group("tag"));
  }

  String text() {
    return repository + ":" + tag;
  }

  /// The registry host and path: everything before the last slash.
  ///
  /// @throws Failure if the name has no registry
  String registry() {
    int slash = repository.lastIndexOf('/');
    if (slash < 0) {
      throw new Failure(
          "invalid image name \"%s\": no registry, as in registry.example/%s"
              .formatted(text(), text()));
    }
    return repository.substring(0, slash);
  }

  String name() {
    return repository.substring(repository.lastIndexOf('/') + 1);
  }
}
