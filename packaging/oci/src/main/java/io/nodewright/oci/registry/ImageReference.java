package io.nodewright.oci.registry;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A parsed image reference.
///
/// @param registry the host and repository prefix, in the format of [Registry#parse]
/// @param name the last component of the repository
/// @param reference a tag or a digest
public record ImageReference(String registry, String name, String reference) {
  private static final String PART = "[a-z0-9]+(?:[._-]+[a-z0-9]+)*";
  private static final Pattern FORM =
      Pattern.compile(
          "(?<host>(?:localhost|[A-Za-z0-9-]+(?:\\.[A-Za-z0-9-]+)+|[A-Za-z0-9-]+(?=:))(?::[0-9]+)?)"
              + "(?<path>(?:/%1$s)*)/(?<name>%1$s)".formatted(PART)
              + "(?::(?<tag>[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}))?"
              + "(?:@(?<digest>sha256:[0-9a-f]{64}))?");
  private static final String DOCKER_HUB = "docker.io";

  /// Parses `HOST[:PORT]/[PATH/]NAME[:TAG][@DIGEST]`. The tag defaults to `latest`.
  ///
  /// @return empty if the text has another format
  public static Optional<ImageReference> parse(String text) {
    Matcher matcher = FORM.matcher(text);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    String path = matcher.group("path");
    // Docker Hub's official images are in the implicit "library" namespace.
    String own = path.isEmpty() && matcher.group("host").equals(DOCKER_HUB) ? "/library" : path;
    String tag = matcher.group("tag") == null ? "latest" : matcher.group("tag");
    return Optional.of(
        new ImageReference(
            matcher.group("host") + own,
            matcher.group("name"),
            matcher.group("digest") == null ? tag : matcher.group("digest")));
  }

  /// The registry's host, including the port if there is one.
  public String host() {
    int slash = registry.indexOf('/');
    return slash < 0 ? registry : registry.substring(0, slash);
  }

  @Override
  public String toString() {
    return registry + "/" + name + (reference.contains(":") ? "@" : ":") + reference;
  }
}
