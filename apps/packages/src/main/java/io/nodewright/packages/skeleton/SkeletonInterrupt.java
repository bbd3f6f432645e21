package io.nodewright.packages.skeleton;

import java.util.List;

/// The interrupt that a package needs. Interrupts are declared in the NodeWright, not in the
/// package, so a generated package only mentions it in its README.
public sealed interface SkeletonInterrupt {

  record None() implements SkeletonInterrupt {}

  record Reboot() implements SkeletonInterrupt {}

  record AllServices() implements SkeletonInterrupt {}

  record Services(List<String> names) implements SkeletonInterrupt {
    public Services {
      names = List.copyOf(names);
    }
  }

  /// Parses `none`, `reboot`, `restartAllServices` or `service:NAME[,NAME…]`.
  ///
  /// @throws IllegalArgumentException for any other value
  static SkeletonInterrupt parse(String text) {
    return switch (text) {
      case "none", "" -> new None();
      case "reboot" -> new Reboot();
      case "restartAllServices" -> new AllServices();
      default -> {
        if (!text.matches("service:[A-Za-z0-9@._-]+(,[A-Za-z0-9@._-]+)*")) {
          throw new IllegalArgumentException(
              "invalid interrupt \""
                  + text
                  + "\": expected none, reboot, restartAllServices or service:NAME, as in"
                  + " service:containerd");
        }
        yield new Services(List.of(text.substring("service:".length()).split(",", -1)));
      }
    };
  }

  /// The indented `interrupt:` line for a package in a NodeWright; empty for no interrupt.
  default String yaml() {
    return switch (this) {
      case None() -> "";
      case Reboot() -> "    interrupt: {type: reboot}\n";
      case AllServices() -> "    interrupt: {type: restartAllServices}\n";
      case Services(var names) ->
          "    interrupt: {type: service, services: [" + String.join(", ", names) + "]}\n";
    };
  }

  /// The JSON payload that the operator would pass to the agent; empty for no interrupt.
  default String agentPayload() {
    return switch (this) {
      case None() -> "";
      case Reboot() -> "{\"type\":\"node_restart\"}";
      case AllServices() -> "{\"type\":\"restart_all_services\"}";
      case Services(var names) ->
          "{\"type\":\"service_restart\",\"services\":[\"" + String.join("\",\"", names) + "\"]}";
    };
  }
}
