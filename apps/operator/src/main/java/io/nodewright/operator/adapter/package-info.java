/// Connects the controller to a real cluster, with fabric8 and the Java Operator SDK.
@NullMarked
package io.nodewright.operator.adapter;

import org.jspecify.annotations.NullMarked;
