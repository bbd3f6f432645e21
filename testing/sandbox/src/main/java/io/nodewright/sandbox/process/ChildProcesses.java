package io.nodewright.sandbox.process;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Starts child processes that the kernel kills when this JVM exits, even after SIGKILL.
///
/// The parent-death signal fires when the *thread* that started the child exits, so all children
/// are started by one thread that lives as long as the JVM.
public final class ChildProcesses {
  private static final ExecutorService STARTER =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("sandbox-process-starter").factory());

  private ChildProcesses() {}

  /// Starts a process that dies with this JVM. The program must be given as an absolute path.
  ///
  /// @throws IOException if the program cannot be started
  public static Process start(ProcessBuilder builder) throws IOException {
    List<String> command = new ArrayList<>(HostPrograms.setpriv());
    command.addAll(builder.command());
    builder.command(command);
    try {
      return STARTER.submit(builder::start).get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException cause) {
        throw new IOException("cannot start " + builder.command(), cause);
      }
      throw new IllegalStateException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while starting " + builder.command(), e);
    }
  }
}
