/// Shell completion, with the names that are in the cluster.
@NullMarked
package io.nodewright.cli.completion;

import org.jspecify.annotations.NullMarked;
