/// What is published: the status of nodes and of the NodeWright, its conditions and their texts,
/// and the verdicts that all renderers share.
@NullMarked
package io.nodewright.engine.status;

import org.jspecify.annotations.NullMarked;
