package io.nodewright.operator.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.client.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdleWatchListenerTest {

  /// Delivers nothing, not even the end of its connection.
  private record SilentSocket(boolean writable) implements WebSocket {
    @Override
    public boolean send(ByteBuffer buffer) {
      return writable;
    }

    @Override
    public boolean sendClose(int code, String reason) {
      return writable;
    }

    @Override
    public long queueSize() {
      return 0;
    }

    @Override
    public void request() {}
  }

  @ParameterizedTest
  @CsvSource({"false, PT1H, cut", "true, PT0.05S, idle"})
  void aSilentWatchIsReportedAsClosed(boolean writable, Duration timeout, String expected)
      throws Exception {
    CompletableFuture<String> closed = new CompletableFuture<>();
    WebSocket.Listener watch =
        new WebSocket.Listener() {
          @Override
          public void onClose(WebSocket socket, int code, String reason) {
            closed.complete(reason);
          }
        };

    new IdleWatchListener(watch, timeout).onOpen(new SilentSocket(writable));

    assertEquals(expected, closed.get(1, TimeUnit.MINUTES));
  }
}
