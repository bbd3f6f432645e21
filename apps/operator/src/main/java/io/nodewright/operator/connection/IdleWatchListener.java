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
    try {
      probe(socket);
      while (!closed.await(remainingNanos(), TimeUnit.NANOSECONDS)) {
        if (remainingNanos() <= 0) {
          onClose(socket, NORMAL_CLOSURE, "idle");
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// The JDK does not report a connection that is cut just after its handshake, until something is
  /// written to it. The API server ignores the message.
  private void probe(WebSocket socket) throws InterruptedException {
    long delay = Math.min(PROBE_AFTER.toNanos(), timeout.toNanos());
    if (!closed.await(delay, TimeUnit.NANOSECONDS) && !socket.send(ByteBuffer.allocate(0))) {
      onClose(socket, NORMAL_CLOSURE, "cut");
    }
  }

  private long remainingNanos() {
    return lastMessageNanos + timeout.toNanos() - System.nanoTime();
  }
}
