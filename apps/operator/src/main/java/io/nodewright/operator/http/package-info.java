/// Calls servers other than Kubernetes with credentials from mounted Secrets, and keeps those
/// credentials out of messages.
@NullMarked
package io.nodewright.operator.http;

import org.jspecify.annotations.NullMarked;
