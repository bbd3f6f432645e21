/// The admission webhooks: an HTTPS server that decodes AdmissionReviews, looks up the cluster
/// state that they depend on, and applies the rules in `io.nodewright.api.admission`.
@NullMarked
package io.nodewright.operator.admission;

import org.jspecify.annotations.NullMarked;
