package io.nodewright.agent;

import java.util.List;

/// The exit code and output of one run of the agent.
record RunResult(int exit, String stdout, String stderr) {

  /// The part of stdout after the banner: step headers and step output.
  String output() {
    String end = "-".repeat(20) + "\n";
    int at = stdout.lastIndexOf(end);
    return at < 0 ? stdout : stdout.substring(at + end.length());
  }

  List<String> errors() {
    return lines("ERROR");
  }

  List<String> warnings() {
    return lines("WARN");
  }

  private List<String> lines(String level) {
    return stderr.lines().filter(line -> line.contains(" level=" + level + " ")).toList();
  }
}
