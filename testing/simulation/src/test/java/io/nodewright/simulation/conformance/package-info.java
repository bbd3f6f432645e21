/// The operator's assumptions about Kubernetes, as test cases. They run against the simulated
/// cluster here, and against the real API server and Job controller in the system tests. Where the
/// two differ, the simulation is wrong.
@NullMarked
package io.nodewright.simulation.conformance;

import org.jspecify.annotations.NullMarked;
