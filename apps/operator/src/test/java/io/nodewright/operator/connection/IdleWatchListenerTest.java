package io.nodewright.operator.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.client.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdleWatchListenerTest {

  /// Delivers nothing, not even the end of its connection.
  private record SilentSocket(BooleanSupplier write) implements WebSocket {
    @Override
    public boolean send(ByteBuffer buffer) {
      return write.getAsBoolean();
    }

    @Override
    public boolean sendClose(int code, String reason) {
      return true;
    }

    @Override
    public long queueSize() {
      return 0;
    }

    @Override
    public void request() {}
  }

  private final CompletableFuture<String> closed = new CompletableFuture<>();
  private final WebSocket.Listener watch =
      new WebSocket.Listener() {
        @Override
        public void onClose(WebSocket socket, int code, String reason) {
          closed.complete(reason);
        }
      };

  @ParameterizedTest
  @CsvSource({"false, PT1H, cut", "true, PT0.05S, idle"})
  void aSilentWatchIsReportedAsClosed(boolean writable, Duration timeout, String expected)
      throws Exception {
    new IdleWatchListener(watch, timeout).onOpen(new SilentSocket(() -> writable));

    assertEquals(expected, closed.get(1, TimeUnit.MINUTES));
  }

  @Test
  void aWatchThatIsCutAfterAMessageIsReportedAsClosed() throws Exception {
    CompletableFuture<Boolean> firstWrite = new CompletableFuture<>();
    WebSocket socket = new SilentSocket(() -> firstWrite.complete(true));
    IdleWatchListener listener = new IdleWatchListener(watch, Duration.ofHours(1));
    listener.onOpen(socket);
    firstWrite.get(1, TimeUnit.MINUTES);

    listener.onMessage(socket, "{}");

    assertEquals("cut", closed.get(1, TimeUnit.MINUTES));
  }
}
