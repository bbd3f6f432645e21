package io.nodewright.operator.connection;

import io.fabric8.kubernetes.client.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Reports a watch as closed when it has been silent for too long, so that fabric8 resumes it from
/// its last resource version on a new connection. A half-open connection raises no error by itself.
final class IdleWatchListener implements WebSocket.Listener {

  private static final int NORMAL_CLOSURE = 1000;

  private static final Duration PROBE_AFTER = Duration.ofSeconds(2);

  private final WebSocket.Listener watch;
  private final Duration timeout;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile long lastMessageNanos;

  IdleWatchListener(WebSocket.Listener watch, Duration timeout) {
    this.watch = watch;
    this.timeout = timeout;
  }

  @Override
  public void onOpen(WebSocket socket) {
    lastMessageNanos = System.nanoTime();
    watch.onOpen(socket);
    Thread.ofVirtual().name("watch-idle").start(() -> closeWhenIdle(socket));
  }

  @Override
  public void onMessage(WebSocket socket, String text) {
    lastMessageNanos = System.nanoTime();
    watch.onMessage(socket, text);
  }

  @Override
  public void onMessage(WebSocket socket, ByteBuffer bytes) {
    lastMessageNanos = System.nanoTime();
    watch.onMessage(socket, bytes);
  }

  @Override
  public void onClose(WebSocket socket, int code, String reason) {
    if (markClosed()) {
      watch.onClose(socket, code, reason);
    }
  }

  @Override
  public void onError(WebSocket socket, Throwable error) {
    if (markClosed()) {
      watch.onError(socket, error);
    }
  }

  /// Returns true for the first caller only.
  private synchronized boolean markClosed() {
    boolean first = closed.getCount() > 0;
    closed.countDown();
    return first;
  }

  private void closeWhenIdle(WebSocket socket) {
    long interval = Math.min(PROBE_AFTER.toNanos(), timeout.toNanos());
    long probedSilence = lastMessageNanos - 1; // none yet
    try {
      while (!closed.await(interval, TimeUnit.NANOSECONDS)) {
        long silentSince = lastMessageNanos;
        long silence = System.nanoTime() - silentSince;
        if (silence >= timeout.toNanos()) {
          onClose(socket, NORMAL_CLOSURE, "idle");
        } else if (silence >= interval && silentSince != probedSilence) {
          probedSilence = silentSince;
          probe(socket);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// The JDK can lose an end of stream that closely follows the handshake or a message, and then
  /// reports nothing until the next write. The API server ignores the empty message.
  private void probe(WebSocket socket) {
    if (!socket.send(ByteBuffer.allocate(0))) {
      onClose(socket, NORMAL_CLOSURE, "cut");
    }
  }
}
