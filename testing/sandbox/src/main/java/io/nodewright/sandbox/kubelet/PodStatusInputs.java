package io.nodewright.sandbox.kubelet;

import java.time.Instant;
import java.util.SequencedMap;

/// The inputs from which a pod's status is computed.
///
/// @param init the init containers by name, in spec order
/// @param main the regular containers by name, in spec order
/// @param startTime when the kubelet admitted the pod
/// @param address the IP address of both the node and the pod
record PodStatusInputs(
    SequencedMap<String, ContainerRecord> init,
    SequencedMap<String, ContainerRecord> main,
    PodDisposition disposition,
    Instant startTime,
    String address) {}
