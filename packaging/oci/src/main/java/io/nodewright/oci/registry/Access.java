package io.nodewright.oci.registry;

import java.util.List;
import java.util.stream.Stream;

/// What a client asks a token service to allow.
enum Access {
  /// Never includes `push`, which GHCR refuses to anonymous users.
  PULL("pull"),

  /// Also used for a push's reads: Quay creates a repository when this is requested, and allows no
  /// read before that.
  PUSH("pull,push");

  private final String actions;

  Access(String actions) {
    this.actions = actions;
  }

  /// The scope for `repository`, and any that the challenge has for other resources.
  List<String> scopes(String repository, AuthChallenge challenge) {
    String resource = "repository:" + repository + ":";
    return Stream.concat(
            Stream.of(resource + actions),
            Stream.of(challenge.parameters().getOrDefault("scope", "").split(" ", -1))
                .filter(scope -> !scope.isEmpty() && !scope.startsWith(resource)))
        .toList();
  }
}
