package io.nodewright.operator.connection;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.StandardHttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.http.StandardWebSocketBuilder;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketResponse;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientImpl;
import io.fabric8.kubernetes.client.utils.HttpClientUtils;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// fabric8's JDK HTTP client with two additions: silent watches are reopened ([IdleWatchListener]),
/// and requests in flight can be aborted ([InFlightRequestAborter]). fabric8's interceptors can do
/// neither.
final class Transport
    extends StandardHttpClient<Transport, Transport.ClientFactory, Transport.ClientBuilder> {

  private final JdkHttpClientImpl jdk;

  private Transport(ClientBuilder builder, JdkHttpClientImpl jdk) {
    super(builder, jdk.getClosed());
    this.jdk = jdk;
  }

  @Override
  public CompletableFuture<WebSocketResponse> buildWebSocketDirect(
      StandardWebSocketBuilder request, WebSocket.Listener listener) {
    return jdk.buildWebSocketDirect(
        request, new IdleWatchListener(listener, builder.getClientFactory().watchIdleTimeout()));
  }

  @Override
  public CompletableFuture<HttpResponse<AsyncBody>> consumeBytesDirect(
      StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
    InFlightRequestAborter guard = getTag(InFlightRequestAborter.class);
    return guard == null
        ? jdk.consumeBytesDirect(request, consumer)
        : guard.send(() -> jdk.consumeBytesDirect(request, consumer));
  }

  @Override
  protected void doClose() {
    jdk.doClose();
  }

  record ClientFactory(Duration watchIdleTimeout) implements HttpClient.Factory {
    @Override
    public HttpClient.Builder newBuilder(Config config) {
      // Use HTTP/1.1, where a timeout closes the request's connection. The JDK does not
      // health-check HTTP/2 connections, so one dead connection would fail every request.
      HttpClient jdk = new TunedJdkClient(config).newBuilder(config).preferHttp11().build();
      ClientBuilder builder = new ClientBuilder(this, (JdkHttpClientImpl) jdk);
      HttpClientUtils.applyCommonConfiguration(config, builder, this);
      return builder;
    }

    /// fabric8 uses this for other servers, such as an OIDC provider.
    @Override
    public HttpClient.Builder newBuilder() {
      return new JdkHttpClientFactory().newBuilder();
    }
  }

  static final class ClientBuilder
      extends StandardHttpClientBuilder<Transport, ClientFactory, ClientBuilder> {
    private final JdkHttpClientImpl jdk;

    private ClientBuilder(ClientFactory factory, JdkHttpClientImpl jdk) {
      super(factory);
      this.jdk = jdk;
    }

    @Override
    public Transport build() {
      if (proxyAddress != null) {
        addProxyAuthInterceptor();
      }
      return new Transport(this, jdk);
    }

    @Override
    protected ClientBuilder newInstance(ClientFactory factory) {
      return new ClientBuilder(factory, jdk);
    }
  }
}
