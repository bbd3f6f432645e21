package io.nodewright.simulation.operator;

import java.util.Optional;

/// Builds and parses the client names of operator writes, such as `operator-1/alpha`: the process,
/// then the NodeWright being reconciled.
public final class ClientNames {

  private static final String OPERATOR = "operator-";

  private ClientNames() {}

  static String instance(int number) {
    return OPERATOR + number;
  }

  static String name(String instance, String nodeWright) {
    return instance + "/" + nodeWright;
  }

  public static boolean isOperator(String who) {
    return who.startsWith(OPERATOR);
  }

  /// The process part of the name, such as `operator-1`.
  public static String process(String who) {
    int slash = who.indexOf('/');
    return slash < 0 ? who : who.substring(0, slash);
  }

  /// The process number. Processes are numbered in the order in which they start.
  public static int number(String who) {
    return Integer.parseInt(process(who).substring(OPERATOR.length()));
  }

  /// The NodeWright part of the name; empty if the client is not an operator.
  public static Optional<String> nodeWright(String who) {
    int slash = who.indexOf('/');
    return isOperator(who) && slash > 0 ? Optional.of(who.substring(slash + 1)) : Optional.empty();
  }
}
