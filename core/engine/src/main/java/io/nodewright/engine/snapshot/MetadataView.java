package io.nodewright.engine.snapshot;

/// The observed state of a node-metadata ConfigMap. Its data is never read back.
///
/// @param nodeWright read from its label
/// @param node the node that it describes, read from its annotation
/// @param packages a fingerprint of the packages that it describes; empty if it has none
public record MetadataView(
    String nodeWright, String node, String name, String uid, String packages) {}
