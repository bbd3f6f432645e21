/// The keys and object names shared by everything that accesses a cluster. The subpackages define
/// the custom resources, and convert between Kubernetes objects and the engine's records. Rollout
/// decisions belong to the engine.
@NullMarked
package io.nodewright.api;

import org.jspecify.annotations.NullMarked;
