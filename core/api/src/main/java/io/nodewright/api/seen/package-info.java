/// Building blocks of the controller's caches: indexes of Jobs and pods, tombstones for deleted
/// objects, and the rules for which NodeWrights a change enqueues.
@NullMarked
package io.nodewright.api.seen;

import org.jspecify.annotations.NullMarked;
