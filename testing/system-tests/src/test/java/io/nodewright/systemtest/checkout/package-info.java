/// The scripts and the demo of a checkout, on machines that lack tools or permissions.
@NullMarked
package io.nodewright.systemtest.checkout;

import org.jspecify.annotations.NullMarked;
