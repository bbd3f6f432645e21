package io.nodewright.engine.lifecycle;

/// Builds the IDs under which the agent records the work that it has done on a host.
public final class ResourceId {

  private ResourceId() {}

  /// Identifies a NodeWright at one generation.
  public static String of(String nodeWright, String uid, long generation) {
    return nodeWright + "-" + uid + "-" + generation;
  }

  /// The value of `SKYHOOK_RESOURCE_ID` for a package.
  public static String ofPackage(String nodeWright, String uid, long generation, PackageRef ref) {
    return ofPackage(of(nodeWright, uid, generation), ref);
  }

  /// The value of `SKYHOOK_RESOURCE_ID` for a package, given the result of [#of].
  public static String ofPackage(String nodeWrightAtGeneration, PackageRef ref) {
    return nodeWrightAtGeneration + "_" + ref.name() + "_" + ref.version();
  }
}
