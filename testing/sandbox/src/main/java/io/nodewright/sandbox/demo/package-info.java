/// `./nodewright demo`: runs a rollout in a sandbox and shows its progress. The wait reasons come
/// from running the engine on the cluster's state, as the operator does.
@NullMarked
package io.nodewright.sandbox.demo;

import org.jspecify.annotations.NullMarked;
