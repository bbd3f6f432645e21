/// Utilities that this project's other modules share. They are not part of the supported Java API.
@NullMarked
package io.nodewright.api.internal;

import org.jspecify.annotations.NullMarked;
