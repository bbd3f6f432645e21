/// Models of the Kubernetes controllers that affect the operator's Jobs and Pods: the Job, TTL,
/// node lifecycle and taint eviction controllers, and garbage collection. They follow Kubernetes
/// 1.34; a conformance suite runs the same tests against the models and the real controllers.
@NullMarked
package io.nodewright.simulation.controller;

import org.jspecify.annotations.NullMarked;
