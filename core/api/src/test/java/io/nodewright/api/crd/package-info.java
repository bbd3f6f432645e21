/// Generates the CRDs, checks that the committed files are up to date, and provides schema
/// validation cases for tests against a real API server.
@NullMarked
package io.nodewright.api.crd;

import org.jspecify.annotations.NullMarked;
