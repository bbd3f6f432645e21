/// Issues and rotates the webhook certificate. A new CA is injected into the webhook configurations
/// before its certificate is served, and the old CA is removed later. Every replica does this
/// without leader election; the Secret's resourceVersion resolves races.
@NullMarked
package io.nodewright.operator.certificates;

import org.jspecify.annotations.NullMarked;
