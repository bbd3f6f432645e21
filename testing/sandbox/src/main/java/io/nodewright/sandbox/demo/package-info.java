/// `./nodewright demo`: rolls the README's example out in a sandbox, then stops and undoes a bad
/// edit. It reports what it observes in the cluster and on the hosts.
@NullMarked
package io.nodewright.sandbox.demo;

import org.jspecify.annotations.NullMarked;
