/// Generates the manual's reference pages and checks its links, commands and manifests. These tests
/// live here because this module's test class path has the plugin, the operator and the sandbox.
@NullMarked
package io.nodewright.cli.docs;

import org.jspecify.annotations.NullMarked;
