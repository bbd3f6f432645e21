package io.nodewright.sandbox.node;

/// What every node reports about its kubelet.
///
/// @param version such as `v1.34.3`
/// @param port the port on `localhost` that serves container logs
public record KubeletInfo(String version, int port) {}
