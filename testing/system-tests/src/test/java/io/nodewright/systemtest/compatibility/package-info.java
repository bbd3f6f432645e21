/// Compatibility with earlier releases and with each supported Kubernetes version.
@NullMarked
package io.nodewright.systemtest.compatibility;

import org.jspecify.annotations.NullMarked;
