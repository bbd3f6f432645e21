/// `nodewright e2e`: tests the built images and the chart on real nodes, from install to uninstall.
@NullMarked
package io.nodewright.e2e;

import org.jspecify.annotations.NullMarked;
