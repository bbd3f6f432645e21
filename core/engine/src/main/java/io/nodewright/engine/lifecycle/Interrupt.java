package io.nodewright.engine.lifecycle;

import java.util.List;

/// A disruptive operation that a host needs for a change to take effect, such as a reboot or a
/// service restart.
public sealed interface Interrupt {

  record None() implements Interrupt {}

  /// An interrupt of some type. Even `noop` cordons and drains the node.
  ///
  /// @param services systemd units in spec order; used only by [Type#SERVICE]
  record Of(Type type, List<String> services) implements Interrupt {
    public Of {
      services = List.copyOf(services);
    }

    /// The type and any services, for messages.
    public String shown() {
      return services.isEmpty() ? type.word() : type.word() + " " + services;
    }
  }

  /// The interrupt types, least disruptive first. When interrupts are merged, the most disruptive
  /// one wins.
  enum Type {
    NOOP("noop", "no_op"),
    SERVICE("service", "service_restart"),
    RESTART_ALL_SERVICES("restartAllServices", "restart_all_services"),
    REBOOT("reboot", "node_restart");

    private final String word;
    private final String agentWord;

    Type(String word, String agentWord) {
      this.word = word;
      this.agentWord = agentWord;
    }

    /// The value in the spec.
    public String word() {
      return word;
    }

    /// The value that is passed to the agent.
    public String agentWord() {
      return agentWord;
    }
  }
}
