package io.nodewright.agent.process;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// A running child process. A single thread polls both output pipes and periodically checks whether
/// the child has exited, since a background process may keep the pipes open after the exit.
public final class RunningProcess {

  private static final int BUFFER = 16 * 1024;
  private static final int POLL_INTERVAL_MS = 100;

  // Size and offsets of struct pollfd {int fd; short events, revents}. poll ignores a negative fd.
  private static final int POLLFD = 8;
  private static final int EVENTS = 4;
  private static final int REVENTS = 6;

  // As PID 1 of its container, the agent must reap orphaned processes. Otherwise a program that
  // waits for one of them to disappear would wait forever.
  private static final boolean REAPS_ORPHANS = ProcessHandle.current().pid() == 1;
  private static final int ANY = -1;

  private final int pid;
  private final int[] pipes;
  private @Nullable ExitStatus ending;
  private long endedAt;
  private @Nullable String lost;

  RunningProcess(int pid, int stdout, int stderr) {
    this.pid = pid;
    this.pipes = new int[] {stdout, stderr};
  }

  /// Forwards output until the child has exited and its pipes are closed.
  ///
  /// @param gracePeriod how long after the exit to wait for pipes that a background process holds
  ///   open
  public ProcessResult follow(OutputSink output, Duration gracePeriod) {
    try (Arena arena = Arena.ofConfined()) {
      LibC libc = new LibC(arena);
      MemorySegment status = arena.allocate(Integer.BYTES, Integer.BYTES);
      PipeReader capture = new PipeReader(libc, arena);
      while (capture.open() && !(ending != null && gracePeriodExpired(gracePeriod))) {
        capture.once(output, ending == null ? POLL_INTERVAL_MS : POLL_INTERVAL_MS / 5);
        reap(libc, status, LibC.WNOHANG);
      }
      boolean heldOpen = capture.open();
      reap(libc, status, 0);
      for (int pipe : pipes) {
        libc.close(pipe);
      }
      return new ProcessResult(ended(), capture.result(heldOpen));
    }
  }

  private boolean gracePeriodExpired(Duration gracePeriod) {
    return System.nanoTime() - endedAt > gracePeriod.toNanos();
  }

  private void reap(LibC libc, MemorySegment status, int options) {
    while (ending == null) {
      int result = libc.waitpid(REAPS_ORPHANS ? ANY : pid, status, options);
      if (result == pid) {
        ending = ExitStatus.of(LibC.view(status).getInt(0));
        endedAt = System.nanoTime();
      } else if (result == 0) {
        return; // still running
      } else if (result < 0 && result != -Errno.EINTR) {
        throw new IllegalStateException("child lost: " + Errno.text(-result));
      }
    }
  }

  private ExitStatus ended() {
    if (ending == null) {
      throw new IllegalStateException("the child has not ended");
    }
    return ending;
  }

  /// Reads stdout and stderr until both reach end of file.
  private final class PipeReader {

    private final LibC libc;
    private final MemorySegment entries;
    private final ByteBuffer entriesView;
    private final MemorySegment buffer;
    private final ByteBuffer bufferView;
    private final byte[] bytes = new byte[BUFFER];

    PipeReader(LibC libc, Arena arena) {
      this.libc = libc;
      this.buffer = arena.allocate(BUFFER);
      this.bufferView = LibC.view(buffer);
      this.entries = arena.allocate(2L * POLLFD, POLLFD);
      this.entriesView = LibC.view(entries);
      for (int i = 0; i < pipes.length; i++) {
        entriesView.putInt(i * POLLFD, pipes[i]);
        entriesView.putShort(i * POLLFD + EVENTS, (short) LibC.POLLIN);
      }
    }

    boolean open() {
      return entriesView.getInt(0) >= 0 || entriesView.getInt(POLLFD) >= 0;
    }

    /// Waits up to the timeout for output, and forwards whatever is available.
    void once(OutputSink output, int milliseconds) {
      if (libc.poll(entries, pipes.length, milliseconds) <= 0) {
        return;
      }
      for (int i = 0; i < pipes.length; i++) {
        if (entriesView.getShort(i * POLLFD + REVENTS) != 0) {
          take(i, output);
        }
      }
    }

    private void take(int i, OutputSink output) {
      int count = libc.read(pipes[i], buffer, BUFFER);
      if (count == -Errno.EINTR) {
        return;
      }
      if (count <= 0) {
        entriesView.putInt(i * POLLFD, -1);
        return;
      }
      if (lost != null) {
        return; // keep draining so that the child does not block
      }
      bufferView.get(0, bytes, 0, count);
      try {
        if (i == 0) {
          output.stdout(bytes, count);
        } else {
          output.stderr(bytes, count);
        }
      } catch (IOException e) {
        lost = String.valueOf(e.getMessage());
      }
    }

    ProcessResult.OutputCapture result(boolean heldOpen) {
      if (lost != null) {
        return new ProcessResult.OutputCapture.ForwardingFailed(lost);
      }
      return heldOpen
          ? new ProcessResult.OutputCapture.PipeHeldOpen()
          : new ProcessResult.OutputCapture.Complete();
    }
  }
}
