/// Performs interrupts: reboots the host, restarts services or reloads sysctl settings. Parses and
/// validates the operator's payload, runs each command once per resource ID, and uses the boot ID
/// to verify that a requested reboot happened.
@NullMarked
package io.nodewright.agent.interrupt;

import org.jspecify.annotations.NullMarked;
