/// The NodeWright, DeploymentPolicy and MaintenancePolicy resources as they are stored, from which
/// the CRDs are generated. Every field is nullable. The `resource` and `maintenance` packages apply
/// defaults and convert these types to the engine's views.
@NullMarked
package io.nodewright.api.v1alpha1;

import org.jspecify.annotations.NullMarked;
