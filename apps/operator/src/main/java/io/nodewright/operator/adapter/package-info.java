/// Connects the controller to a real cluster, with fabric8.
@NullMarked
package io.nodewright.operator.adapter;

import org.jspecify.annotations.NullMarked;
