/// Raw API requests for heartbeats and pod statuses, which are sent thousands of times. They avoid
/// the client library's overhead of reading each object before patching it and of parsing the
/// response.
@NullMarked
package io.nodewright.sandbox.request;

import org.jspecify.annotations.NullMarked;
