package io.nodewright.agent.process;

/// How a child process terminated, and whether all of its output was captured.
public record ProcessResult(ExitStatus exitStatus, OutputCapture capture) {

  public sealed interface OutputCapture {

    record Complete() implements OutputCapture {}

    /// Capture stopped early, because a background process of the child kept a pipe open.
    record PipeHeldOpen() implements OutputCapture {}

    /// The output could not be forwarded. The child still ran to completion.
    record ForwardingFailed(String cause) implements OutputCapture {}
  }
}
