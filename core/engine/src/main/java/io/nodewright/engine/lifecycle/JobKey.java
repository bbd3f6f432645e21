package io.nodewright.engine.lifecycle;

/// Identifies a Job by the work that it does. The Job's name is derived from it.
///
/// @param ref for an interrupt Job, the package that it was created for
/// @param node the node's full name
public record JobKey(String nodeWright, PackageRef ref, Stage stage, String node) {}
