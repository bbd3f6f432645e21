/// Informer stores that keep small views instead of whole objects, and the snapshots built from
/// them.
@NullMarked
package io.nodewright.controller.cache;

import org.jspecify.annotations.NullMarked;
