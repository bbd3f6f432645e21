package io.nodewright.agent.process;

import java.io.IOException;

/// Receives a child process's output as it is produced.
public interface OutputSink {

  void stdout(byte[] bytes, int count) throws IOException;

  void stderr(byte[] bytes, int count) throws IOException;
}
