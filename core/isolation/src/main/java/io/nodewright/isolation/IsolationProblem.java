package io.nodewright.isolation;

/// Why this machine cannot run an isolated host. Each part is one line without a final period.
public record IsolationProblem(String cause, String remedy) {

  /// The cause and the remedy on one line.
  public String message() {
    return "this machine cannot isolate a host (%s); %s".formatted(cause, remedy);
  }
}
