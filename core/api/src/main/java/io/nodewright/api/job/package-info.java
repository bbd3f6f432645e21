/// Builds and patches the operator's Jobs and ConfigMaps, and converts them and their Pods to the
/// engine's views. Converting an object that the operator does not own gives an empty result.
@NullMarked
package io.nodewright.api.job;

import org.jspecify.annotations.NullMarked;
