package io.nodewright.agent.process;

/// How a child process terminated, and whether all of its output was captured.
public record Followed(Ending ending, Capture capture) {

  public sealed interface Capture {

    /// All output was captured.
    record Whole() implements Capture {}

    /// Capture stopped early, because a background process of the child kept a pipe open.
    record HeldOpen() implements Capture {}

    /// The output could not be forwarded. The child still ran to completion.
    record Lost(String cause) implements Capture {}
  }
}
