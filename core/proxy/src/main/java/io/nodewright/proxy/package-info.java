/// Chooses the proxy for a request. Depends only on the JDK.
@NullMarked
package io.nodewright.proxy;

import org.jspecify.annotations.NullMarked;
