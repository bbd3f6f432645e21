package io.nodewright.agent.step;

import io.nodewright.agent.process.OutputSink;
import io.nodewright.agent.record.StepLog;
import java.io.IOException;
import java.io.OutputStream;

/// Forwards a child's stdout and stderr unchanged to the agent's own, and copies both to a log.
public record AgentOutput(OutputStream stdout, OutputStream stderr, StepLog log)
    implements OutputSink {

  @Override
  public void stdout(byte[] bytes, int count) throws IOException {
    pass(stdout, bytes, count);
  }

  @Override
  public void stderr(byte[] bytes, int count) throws IOException {
    pass(stderr, bytes, count);
  }

  private void pass(OutputStream stream, byte[] bytes, int count) throws IOException {
    log.write(bytes, count);
    stream.write(bytes, 0, count);
    stream.flush();
  }
}
