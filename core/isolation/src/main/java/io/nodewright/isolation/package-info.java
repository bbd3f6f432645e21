/// What the sandbox's nodes and the host of `package run` share: their mounts, their user namespace
/// and the probe for both. It depends only on the JDK.
@NullMarked
package io.nodewright.isolation;

import org.jspecify.annotations.NullMarked;
