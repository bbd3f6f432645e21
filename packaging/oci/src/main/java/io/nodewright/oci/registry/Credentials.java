package io.nodewright.oci.registry;

/// Credentials for a registry.
///
/// @param user empty for an identity token
/// @param secret the password or identity token
public record Credentials(String user, String secret) {
  /// Anonymous access.
  public static final Credentials NONE = new Credentials("", "");

  /// Whether there is a password or token; false for anonymous access.
  public boolean known() {
    return !secret.isEmpty();
  }

  public boolean token() {
    return known() && user.isEmpty();
  }

  @Override
  public String toString() {
    return known() ? "credentials of " + (token() ? "a token" : user) : "no credentials";
  }
}
