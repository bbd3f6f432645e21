@NullMarked
package io.nodewright.api.legacy;

import org.jspecify.annotations.NullMarked;
