/// A Kubernetes cluster on one Linux machine, without a container engine: a real control plane, and
/// nodes whose root file systems are directories and whose pods are local processes. Tests use
/// [io.nodewright.sandbox.Sandbox]; the command line is `SandboxMain`. A package's changes stay in
/// its node's directory.
@NullMarked
package io.nodewright.sandbox;

import org.jspecify.annotations.NullMarked;
