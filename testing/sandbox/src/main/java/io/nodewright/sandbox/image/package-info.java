/// A local image store that replaces a registry. Package directories, root file systems and OCI
/// layouts are added under the references that pods use. A pod whose image is missing goes into
/// `ImagePullBackOff`.
@NullMarked
package io.nodewright.sandbox.image;

import org.jspecify.annotations.NullMarked;
