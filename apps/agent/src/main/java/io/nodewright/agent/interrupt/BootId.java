package io.nodewright.agent.interrupt;

import io.nodewright.agent.host.HostRoot;
import io.nodewright.agent.report.AgentFailure;
import io.nodewright.agent.report.IoErrorMessages;
import io.nodewright.agent.report.LogField;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;

/// The host kernel's boot ID. A changed ID proves that the host has rebooted.
final class BootId {

  private static final String FILE = "/proc/sys/kernel/random/boot_id";

  private BootId() {}

  /// Reads the current boot ID.
  ///
  /// @throws AgentFailure if it is unreadable or empty, because a reboot could not be verified
  static String of(HostRoot root) throws AgentFailure {
    String id;
    try {
      id = new String(Files.readAllBytes(root.resolve(FILE)), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      throw failure("host boot id cannot be read: " + IoErrorMessages.of(e));
    }
    if (id.isEmpty()) {
      throw failure("host boot id is empty");
    }
    return id;
  }

  private static AgentFailure failure(String text) {
    return AgentFailure.ofInterrupt("node_restart", text, List.of(LogField.of("file", FILE)));
  }
}
