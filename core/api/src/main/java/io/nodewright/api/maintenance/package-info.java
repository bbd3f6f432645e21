/// Decodes and validates MaintenancePolicies, and builds the requests that change them.
@NullMarked
package io.nodewright.api.maintenance;

import org.jspecify.annotations.NullMarked;
