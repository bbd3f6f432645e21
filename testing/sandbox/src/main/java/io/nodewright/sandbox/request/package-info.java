/// Raw API requests for heartbeats and pod statuses, which are sent thousands of times. The client
/// library would read each object before patching it and parse the response; these requests need
/// neither.
@NullMarked
package io.nodewright.sandbox.request;

import org.jspecify.annotations.NullMarked;
