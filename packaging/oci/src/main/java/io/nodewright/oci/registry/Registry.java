package io.nodewright.oci.registry;

import java.net.URI;

/// A registry host and a repository prefix.
///
/// @param host may include a port
/// @param path prepended to each image name; may be empty
/// @param plain whether to use HTTP instead of HTTPS
public record Registry(String host, String path, boolean plain) {
  private static final String DOCKER_HUB = "docker.io";

  /// Parses `HOST[:PORT][/PATH]`.
  ///
  /// @param plain whether to use HTTP instead of HTTPS; implied for localhost
  /// @throws IllegalArgumentException if the text does not start with a host name
  public static Registry parse(String text, boolean plain) {
    int slash = text.indexOf('/');
    String host = slash < 0 ? text : text.substring(0, slash);
    if (host.isEmpty()
        || text.contains("://")
        || !(host.contains(".") || host.contains(":") || host.equals("localhost"))) {
      throw new IllegalArgumentException(
          "\"%s\": invalid registry; expected HOST[:PORT][/PATH], as in registry.example.com/team"
              .formatted(text));
    }
    String path = slash < 0 ? "" : text.substring(slash + 1).replaceAll("/+$", "");
    return new Registry(host, path, plain || local(host));
  }

  /// The repository of image `name`, without the host.
  public String repository(String name) {
    return path.isEmpty() ? name : path + "/" + name;
  }

  /// The full image reference, as nodes pull it.
  public String reference(String name, String tag) {
    return "%s/%s:%s".formatted(host, repository(name), tag);
  }

  /// The URL of a registry API path below `/v2/`.
  URI uri(String rest) {
    String server = host.equals(DOCKER_HUB) ? "registry-1.docker.io" : host;
    return URI.create((plain ? "http://" : "https://") + server + "/v2/" + rest);
  }

  private static boolean local(String host) {
    String name = host.replaceAll(":[0-9]+$", "");
    return name.equals("localhost") || name.startsWith("127.");
  }
}
