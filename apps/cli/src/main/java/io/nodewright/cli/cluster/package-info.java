/// Access to the API server with the user's own credentials: kubeconfig loading, requests, watches,
/// and discovery of the operator's namespace and version.
@NullMarked
package io.nodewright.cli.cluster;

import org.jspecify.annotations.NullMarked;
