/// How the API server is spoken to: one HTTP client for the whole process, with the cipher and the
/// JSON reading that cost least. Knows nothing of what is sent.
@NullMarked
package io.nodewright.operator.connection;

import org.jspecify.annotations.NullMarked;
