package io.nodewright.sandbox.kubelet;

/// A node that the kubelet manages.
///
/// @param address the node's IP address, which its pods also report as their own
public record NodeRuntime(
    String name, String address, ContainerRuntime runtime, KubeletFaults faults) {}
