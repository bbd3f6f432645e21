/// Tests of the plugin, against fake API servers, real API servers and full sandbox clusters.
@NullMarked
package io.nodewright.cli;

import org.jspecify.annotations.NullMarked;
