/// Tests of the indexes and bookkeeping behind the caches.
@NullMarked
package io.nodewright.api.seen;

import org.jspecify.annotations.NullMarked;
