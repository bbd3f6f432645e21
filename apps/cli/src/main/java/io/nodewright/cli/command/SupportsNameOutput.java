package io.nodewright.cli.command;

import java.util.concurrent.Callable;
import tools.jackson.databind.JsonNode;

/// A command whose result is a list of nodes, and which therefore supports `-o name`.
interface SupportsNameOutput extends Callable<Integer> {

  /// Prints `node/NAME` once for each node in the command's JSON output.
  static void printNames(Session session, JsonNode document) {
    document.findValuesAsString("nodeName").stream()
        .distinct()
        .forEach(name -> session.console().result("node/" + name));
  }
}
