package io.nodewright.cli.cluster;

import io.fabric8.kubernetes.client.http.AsyncBody;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Splits a streamed response into lines and queues them for the reading thread. The HTTP client's
/// own thread must not process lines: while that thread is blocked, no other response on the
/// connection is delivered.
final class ResponseLineReader implements AsyncBody.Consumer<List<ByteBuffer>> {

  static final Duration NO_TIMEOUT = Duration.ofMillis(Long.MAX_VALUE);

  private sealed interface QueueItem {}

  private record Line(String text) implements QueueItem {}

  /// Queued after each chunk. The reader requests the next chunk only when it reaches this marker,
  /// so output to a slow pipe cannot fill the heap.
  private record RequestNextChunk(AsyncBody body) implements QueueItem {}

  private record End() implements QueueItem {}

  private final BlockingQueue<QueueItem> queue = new LinkedBlockingQueue<>();
  private final ByteArrayOutputStream partialLine = new ByteArrayOutputStream();

  private final int maxLineBytes;
  private final Duration timeout;

  ResponseLineReader(int maxLineBytes, Duration timeout) {
    this.maxLineBytes = maxLineBytes;
    this.timeout = timeout;
  }

  @Override
  public void consume(List<ByteBuffer> buffers, AsyncBody body) {
    for (ByteBuffer buffer : buffers) {
      while (buffer.hasRemaining()) {
        byte next = buffer.get();
        if (next == '\n') {
          line();
        } else {
          if (partialLine.size() >= maxLineBytes) {
            line();
          }
          partialLine.write(next);
        }
      }
    }
    queue.add(new RequestNextChunk(body));
  }

  /// Marks the end of the response, after queueing any unterminated last line.
  ///
  /// @param failure if not null, that line was cut off and is dropped
  void end(@Nullable Throwable failure) {
    if (failure == null && partialLine.size() > 0) {
      line();
    }
    queue.add(new End());
  }

  /// Passes each line to `more` as it arrives, until `more` returns false or the response ends.
  ///
  /// @return whether the response ended
  boolean each(Predicate<String> more) throws InterruptedException {
    while (true) {
      switch (queue.poll(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
        case null -> throw ApiFailure.noResponse("timed out reading the response");
        case RequestNextChunk(var body) -> body.consume();
        case Line(var text) -> {
          if (!more.test(text)) {
            return false;
          }
        }
        case End() -> {
          return true;
        }
      }
    }
  }

  private void line() {
    queue.add(new Line(partialLine.toString(StandardCharsets.UTF_8)));
    partialLine.reset();
  }
}
