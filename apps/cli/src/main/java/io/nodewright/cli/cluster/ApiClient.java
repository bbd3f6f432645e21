package io.nodewright.cli.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.nodewright.api.internal.HttpDates;
import io.nodewright.cli.console.Failure;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilderException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A minimal client for the Kubernetes API.
public final class ApiClient implements Lister, AutoCloseable {

  private static final String MERGE_PATCH = "application/merge-patch+json";

  /// The `Accept` header that requests only the metadata of each object in a list.
  private static final String METADATA =
      "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1";

  /// Longer log lines are wrapped, to bound memory.
  private static final int MAX_LOG_LINE_BYTES = 1 << 20;

  private static final int PAGE_SIZE = 500;

  /// Flux removes the fields of every manager whose name starts with `kubectl`.
  private static final String FIELD_MANAGER = "nodewright-cli";

  private static final JsonMapper JSON = new JsonMapper();

  private final ConnectionResolver.ConnectionSettings connection;
  private final String address;
  private final Duration timeout;
  private final Consumer<String> detail;
  private final HttpClient http;
  private final WebhookRetry webhookRetry;
  private volatile @Nullable KubernetesSerialization typed;

  private ApiClient(
      ConnectionResolver.ConnectionSettings connection,
      Duration timeout,
      Consumer<String> detail,
      Consumer<String> warning,
      HttpClient http) {
    this.connection = connection;
    String master = connection.config().getMasterUrl();
    this.address = master.endsWith("/") ? master.substring(0, master.length() - 1) : master;
    this.timeout = timeout;
    this.detail = detail;
    this.http = http;
    this.webhookRetry = new WebhookRetry(timeout, warning);
  }

  /// Creates a client. No request is sent yet, but a credential plugin may be run.
  ///
  /// @param detail receives the lines that `--verbose` shows
  /// @throws Failure if there is no usable kubeconfig
  public static ApiClient connect(
      KubeconfigOverrides target,
      String userAgent,
      Duration timeout,
      Map<String, String> env,
      Consumer<String> detail,
      Consumer<String> warning) {
    ConnectionResolver.ConnectionSettings connection =
        ConnectionResolver.find(target, userAgent, timeout, env);
    String context = connection.context();
    detail.accept("context: " + context + ", server: " + connection.server());
    try {
      HttpClient http = ClientKey.with(connection.config(), connection.transport()).build();
      return new ApiClient(connection, timeout, detail, warning, http);
    } catch (RuntimeException | IOException | GeneralSecurityException e) {
      throw new Failure(
          "context \""
              + context
              + "\": credentials cannot be used: "
              + ConnectionResolver.firstLine(e));
    }
  }

  /// Sends a GET request and returns the response body.
  ///
  /// @param path the URL path, including any query
  public byte[] get(String path) {
    return awaitBody(send(path));
  }

  /// Sends a GET request without waiting for the response.
  ///
  /// @param path the URL path, including any query
  PendingRequest send(String path) {
    return send(request(path).build(), "GET " + path);
  }

  byte[] awaitBody(PendingRequest pending) {
    HttpResponse<byte[]> answer = await(pending.response, pending.what);
    byte[] body = answer.body() == null ? new byte[0] : answer.body();
    if (!answer.isSuccessful()) {
      throw errorResponse(answer.code(), body);
    }
    // A gateway may serve its maintenance page with status 200. Only a log can start like HTML.
    if (body.length > 0 && body[0] == '<' && !pending.what.contains("/log?")) {
      throw notJson(pending.what);
    }
    return body;
  }

  /// The API server's time, which the operator goes by; this machine's if the server sends none.
  public Instant serverTime() {
    PendingRequest pending = send("/version");
    return HttpDates.parse(await(pending.response, pending.what).headers("Date"))
        .orElseGet(Instant::now);
  }

  private ApiFailure notJson(String request) {
    return ApiFailure.noResponse(
        "the response from %s is not JSON; is it an API server? (%s)"
            .formatted(address(), request));
  }

  /// A request in flight.
  ///
  /// @param what the method and path, for error messages
  record PendingRequest(CompletableFuture<HttpResponse<byte[]>> response, String what) {}

  /// Sends a GET request and parses the whole response as JSON.
  public JsonNode json(String path) {
    byte[] answer = get(path);
    try {
      return JSON.readTree(answer);
    } catch (JacksonException e) {
      throw notJson("GET " + path);
    }
  }

  /// Sends a GET request and deserializes the response as `kind`.
  public <T> T object(String path, Class<T> kind) {
    return typed(get(path), kind);
  }

  /// Deserializes a response body as `kind`.
  public <T> T typed(byte[] text, Class<T> kind) {
    T read = serialization().unmarshal(new String(text, StandardCharsets.UTF_8), kind);
    if (read == null) {
      throw ApiFailure.noResponse("the API server returned an empty response");
    }
    return read;
  }

  <T> T convert(JsonNode object, Class<T> kind) {
    return kind.isInstance(object) ? kind.cast(object) : serialization().convertValue(object, kind);
  }

  private KubernetesSerialization serialization() {
    KubernetesSerialization known = typed;
    if (known == null) {
      known = new KubernetesSerialization();
      typed = known;
    }
    return known;
  }

  @Override
  public <T, V> List<V> list(String path, Class<T> kind, Function<T, Optional<V>> view) {
    List<V> views = new ArrayList<>();
    items(path, item -> view.apply(convert(item, kind)).ifPresent(views::add));
    return views;
  }

  /// Lists a collection page by page, and passes each item to `each`.
  ///
  /// @param path may include selectors, but not `limit`
  public void items(String path, Consumer<JsonNode> each) {
    String next = "";
    do {
      JsonNode page = json(page(path, next));
      page.path("items").forEach(each);
      next = page.path("metadata").path("continue").stringValue("");
    } while (!next.isEmpty());
  }

  /// Lists a collection page by page, and passes each item to `each` as a typed object.
  public <T extends HasMetadata> void items(
      String path, Class<? extends KubernetesResourceList<T>> kind, Consumer<? super T> each) {
    String next = "";
    do {
      KubernetesResourceList<T> page = object(page(path, next), kind);
      page.getItems().forEach(each);
      String token = page.getMetadata().getContinue();
      next = token == null ? "" : token;
    } while (!next.isEmpty());
  }

  /// Lists the names in a collection, requesting only each object's metadata.
  ///
  /// @param path must not include `limit`
  void names(String path, Consumer<String> each) {
    String next = "";
    do {
      HttpRequest request = request(page(path, next)).header("Accept", METADATA).build();
      JsonNode page = JSON.readTree(awaitBody(send(request, "GET " + path)));
      page.path("items")
          .forEach(item -> each.accept(item.path("metadata").path("name").stringValue("")));
      next = page.path("metadata").path("continue").stringValue("");
    } while (!next.isEmpty());
  }

  /// The path of one page of a list.
  ///
  /// @param next the previous page's continue token; empty for the first page
  static String page(String path, String next) {
    return path
        + (path.contains("?") ? "&" : "?")
        + "limit="
        + PAGE_SIZE
        + (next.isEmpty() ? "" : "&continue=" + encoded(next));
  }

  /// Sends a JSON merge patch. If the patch has a `resourceVersion` that is outdated, it fails with
  /// [ApiFailure#conflict()].
  public byte[] merge(String path, JsonNode patch) {
    String body = JSON.writeValueAsString(patch);
    detail.accept("PATCH " + path + " " + body);
    HttpRequest request =
        request(path + "?fieldManager=" + FIELD_MANAGER).method("PATCH", MERGE_PATCH, body).build();
    return awaitBody(sendWrite(request, path));
  }

  /// Sends a POST or a DELETE.
  void write(String method, String path, JsonNode body) {
    detail.accept(method + " " + path);
    HttpRequest.Builder request = request(path + "?fieldManager=" + FIELD_MANAGER);
    sendWrite(request.method(method, "application/json", body.toString()).build(), path);
  }

  /// Returns the attempt that succeeded.
  private PendingRequest sendWrite(HttpRequest request, String path) {
    return webhookRetry.send(
        () -> {
          PendingRequest pending = send(request, request.method() + " " + path);
          awaitBody(pending);
          return pending;
        });
  }

  /// The result of a dry run.
  ///
  /// @param object as it would be stored, after admission
  /// @param warnings from the API server and its admission plugins
  public record DryRunResult(JsonNode object, List<String> warnings) {}

  /// Returns what a create would store. Stores nothing.
  public DryRunResult dryRunCreate(String collection, JsonNode object) {
    return dryRun("POST", collection, "application/json", object);
  }

  /// Returns what a merge patch would store. Stores nothing.
  public DryRunResult dryRunMerge(String path, JsonNode patch) {
    return dryRun("PATCH", path, MERGE_PATCH, patch);
  }

  private DryRunResult dryRun(String method, String path, String contentType, JsonNode body) {
    String target = path + "?dryRun=All&fieldValidation=Strict&fieldManager=" + FIELD_MANAGER;
    detail.accept(method + " " + target);
    PendingRequest pending =
        sendWrite(request(target).method(method, contentType, body.toString()).build(), path);
    JsonNode object = JSON.readTree(awaitBody(pending));
    return new DryRunResult(
        object, WarningHeaders.texts(pending.response.join().headers("Warning")));
  }

  /// Streams a watch's events, and fails if the server is silent for longer than `silence`.
  void watch(String path, Duration silence, Runnable connected, Consumer<String> event) {
    ResponseLineReader feed = new ResponseLineReader(Integer.MAX_VALUE, silence);
    HttpResponse<AsyncBody> response = await(startStream(path, feed), "GET " + path);
    if (response.isSuccessful()) {
      connected.run();
    }
    read(
        response,
        feed,
        line -> {
          event.accept(line);
          return true;
        });
  }

  /// Streams a finite response line by line. Fails if no data arrives for the request timeout.
  void text(String path, Predicate<String> more) {
    ResponseLineReader feed = new ResponseLineReader(MAX_LOG_LINE_BYTES, timeout);
    read(await(startStream(path, feed), "GET " + path), feed, more);
  }

  /// Streams a followed log line by line, without any timeout: the server sends its response
  /// headers only with the first line, which can take arbitrarily long. Interrupt the thread to
  /// stop waiting.
  void followLines(String path, Predicate<String> more) {
    ResponseLineReader feed =
        new ResponseLineReader(MAX_LOG_LINE_BYTES, ResponseLineReader.NO_TIMEOUT);
    CompletableFuture<HttpResponse<AsyncBody>> answer = startStream(path, feed);
    try {
      read(answer.get(), feed, more);
    } catch (InterruptedException e) {
      answer.cancel(true);
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      throw unreachable(e);
    }
  }

  private CompletableFuture<HttpResponse<AsyncBody>> startStream(
      String path, ResponseLineReader feed) {
    return connection
        .transport()
        .authenticated(() -> http.consumeBytes(request(path).forStreaming().build(), feed));
  }

  private void read(
      HttpResponse<AsyncBody> answer, ResponseLineReader feed, Predicate<String> more) {
    AsyncBody body = answer.body();
    CompletableFuture<Void> done = body.done().whenComplete((_, failure) -> feed.end(failure));
    body.consume();
    try {
      if (!answer.isSuccessful()) {
        StringBuilder refusal = new StringBuilder();
        feed.each(line -> !refusal.append(line).isEmpty());
        throw errorResponse(answer.code(), refusal.toString().getBytes(StandardCharsets.UTF_8));
      }
      if (feed.each(more)) {
        done.get();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      throw unreachable(e);
    } finally {
      body.cancel();
    }
  }

  /// URL-encodes a query value or path segment.
  public static String encoded(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8);
  }

  public String context() {
    return connection.context();
  }

  public String address() {
    return connection.server();
  }

  @Override
  public void close() {
    http.close();
  }

  private HttpRequest.Builder request(String path) {
    return http.newHttpRequestBuilder().uri(address + path);
  }

  private PendingRequest send(HttpRequest request, String what) {
    return new PendingRequest(
        connection.transport().authenticated(() -> http.sendAsync(request, byte[].class)), what);
  }

  private <T> T await(CompletableFuture<T> answer, String what) {
    try {
      return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw ApiFailure.noResponse("interrupted");
    } catch (TimeoutException e) {
      answer.cancel(true);
      throw ApiFailure.noResponse(
          "no response from the API server at " + address() + " within " + seconds() + ": " + what);
    } catch (ExecutionException e) {
      throw unreachable(e);
    }
  }

  private String seconds() {
    return timeout.toMillisPart() == 0 ? timeout.toSeconds() + "s" : timeout.toMillis() + "ms";
  }

  private ApiFailure unreachable(ExecutionException e) {
    Throwable cause = ConnectionResolver.rootCause(e);
    if (cause instanceof Failure failure) {
      return ApiFailure.noResponse(failure.line()); // thrown while obtaining credentials
    }

    String why =
        switch (cause) {
          case java.net.ConnectException _ -> "connection refused";
          case java.io.EOFException _ -> "the connection was closed";
          case java.net.UnknownHostException _ -> "no such host";
          case SSLPeerUnverifiedException _ ->
              "its certificate is for another name; check server and tls-server-name in the kubeconfig";
          case CertPathBuilderException _ ->
              "its certificate is signed by an unknown CA; check certificate-authority in the"
                  + " kubeconfig";
          default -> ConnectionResolver.firstLine(cause);
        };
    return ApiFailure.noResponse(
        "cannot reach the API server at "
            + address()
            + ": "
            + connection.transport().errorPrefix()
            + why);
  }

  private ApiFailure errorResponse(int code, byte[] body) {
    if (code == 401) {
      return new ApiFailure(
          code,
          "the API server at " + address() + " does not accept your credentials (Unauthorized)");
    }
    String message = message(body);
    return message.isEmpty() ? new ApiFailure(code) : new ApiFailure(code, message);
  }

  /// The message of a Status response; empty for any other body, such as a proxy's error page.
  private static String message(byte[] body) {
    try {
      String message = JSON.readTree(body).path("message").stringValue("");
      return message.replace('\n', ' ').strip();
    } catch (JacksonException e) {
      return "";
    }
  }
}
