package io.nodewright.systemtest.proxy;

import io.nodewright.systemtest.proxy.NetworkFaults.Fault;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Relays one HTTP/1.1 connection, with faults. The client sends a request only after the previous
/// response, and a watch is a WebSocket that keeps its connection. Delaying a connection therefore
/// delays exactly one response or one watch.
final class FaultyConnection {
  private static final int TLS_RECORD_BYTES = 16_384;
  private static final Pattern REQUEST = Pattern.compile("([A-Z]+) /\\S* HTTP/1\\.1\r\n");
  private static final Pattern WATCH = Pattern.compile("GET \\S*/(\\w+)\\?\\S*watch=true");

  private final Socket client;
  private final Socket server;
  private final NetworkFaults faults;
  private final HeldWatches held;
  private final BlockingQueue<Chunk> toClient = new LinkedBlockingQueue<>();
  private final CountDownLatch cut = new CountDownLatch(1);

  /// The method of the request whose response has not begun; empty if there is none.
  private final AtomicReference<String> unanswered = new AtomicReference<>("");

  /// The watched resource; empty unless this connection is a watch.
  private volatile String watched = "";

  /// Bytes for the client. No bytes mean that the connection ends.
  ///
  /// @param resource the watched resource if the bytes are events, and otherwise empty
  @SuppressWarnings("ArrayRecordComponent") // never compared or shared
  private record Chunk(byte[] bytes, Instant due, String resource) {}

  private interface Loop {
    void run() throws IOException, InterruptedException;
  }

  FaultyConnection(Socket client, Socket server, NetworkFaults faults, HeldWatches held) {
    this.client = client;
    this.server = server;
    this.faults = faults;
    this.held = held;
  }

  /// Returns when either side disconnects or a fault cuts the connection. The caller closes it.
  void relayUntilCut() throws InterruptedException {
    List<Thread> threads =
        Stream.<Loop>of(this::forwardRequests, this::queueResponses, this::deliverResponses)
            .map(this::start)
            .toList();
    try {
      cut.await();
    } finally {
      threads.forEach(Thread::interrupt);
    }
  }

  private Thread start(Loop loop) {
    return Thread.startVirtualThread(
        () -> {
          try {
            loop.run();
          } catch (IOException | InterruptedException _) {
            cut.countDown();
          }
        });
  }

  private void forwardRequests() throws IOException {
    byte[] buffer = new byte[TLS_RECORD_BYTES];
    for (int n; (n = client.getInputStream().read(buffer)) >= 0; ) {
      String text = new String(buffer, 0, n, StandardCharsets.ISO_8859_1);
      Matcher request = REQUEST.matcher(text);
      if (request.lookingAt()) {
        if (faults.occurs(Fault.REQUEST_LOST)) {
          break;
        }
        noteWatch(text);
        unanswered.set(request.group(1));
      }
      server.getOutputStream().write(buffer, 0, n);
    }
    cut.countDown();
  }

  private void noteWatch(String request) {
    Matcher watch = WATCH.matcher(request);
    if (watch.lookingAt()) {
      watched = watch.group(1);
      CompletableFuture.delayedExecutor(faults.watchLifetime().toMillis(), TimeUnit.MILLISECONDS)
          .execute(cut::countDown);
    }
  }

  /// Reads ahead of the delivery, so that the delays of a busy watch overlap instead of adding up.
  private void queueResponses() throws IOException {
    byte[] buffer = new byte[TLS_RECORD_BYTES];
    for (int n; (n = server.getInputStream().read(buffer)) >= 0; ) {
      byte[] bytes = Arrays.copyOf(buffer, n);
      String method = unanswered.getAndSet("");
      if (!method.isEmpty()) {
        if (faults.occurs(Fault.RESPONSE_LOST)) {
          break;
        }
        Fault delay =
            method.equals("DELETE") ? Fault.DELETE_RESPONSE_DELAYED : Fault.RESPONSE_DELAYED;
        queue(bytes, faults.delay(delay), "");
      } else if (watched.isEmpty()) {
        queue(bytes, Duration.ZERO, ""); // the rest of a response
      } else if (faults.occurs(Fault.WATCH_CUT)) {
        break;
      } else {
        queue(bytes, faults.delay(Fault.EVENT_DELAYED), watched);
      }
    }
    queue(new byte[0], Duration.ZERO, "");
  }

  private void queue(byte[] bytes, Duration delay, String resource) {
    toClient.add(new Chunk(bytes, Instant.now().plus(delay), resource));
  }

  private void deliverResponses() throws IOException, InterruptedException {
    for (Chunk chunk = toClient.take(); chunk.bytes().length > 0; chunk = toClient.take()) {
      Thread.sleep(Duration.between(Instant.now(), chunk.due()));
      held.awaitRelease(chunk.resource());
      client.getOutputStream().write(chunk.bytes());
    }
    cut.countDown();
  }
}
