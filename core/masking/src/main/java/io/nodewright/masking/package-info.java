/// Decides which parts of a value are sensitive, and hides them in text. Depends only on the JDK.
@NullMarked
package io.nodewright.masking;

import org.jspecify.annotations.NullMarked;
