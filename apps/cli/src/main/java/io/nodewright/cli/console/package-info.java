/// Terminal input and output: tables, JSON and YAML, messages and prompts. Results go to stdout and
/// everything else to stderr. This package does not depend on Kubernetes.
@NullMarked
package io.nodewright.cli.console;

import org.jspecify.annotations.NullMarked;
