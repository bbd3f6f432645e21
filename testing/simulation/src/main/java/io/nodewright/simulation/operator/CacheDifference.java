package io.nodewright.simulation.operator;

/// An object on which a cache and the API server disagree.
///
/// @param key its name, or its UID in the caches that span namespaces
public record CacheDifference(String kind, String key, String description) {
  @Override
  public String toString() {
    return kind + " " + key + " " + description;
  }
}
