/// Reaches servers as other container tools do: through proxies, and with private CAs.
@NullMarked
package io.nodewright.oci.network;

import org.jspecify.annotations.NullMarked;
