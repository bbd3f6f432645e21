/// The packages that ship in the agent image: which exist, their files, and which config is valid.
/// It knows nothing of Kubernetes, and is not a supported Java API.
@NullMarked
package io.nodewright.library;

import org.jspecify.annotations.NullMarked;
