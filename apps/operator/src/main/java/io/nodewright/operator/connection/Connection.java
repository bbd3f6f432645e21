package io.nodewright.operator.connection;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.impl.BaseClient;
import io.fabric8.kubernetes.client.impl.KubernetesClientImpl;
import io.nodewright.operator.settings.OperatorSettings;
import io.nodewright.proxy.ProxyRules;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/// Builds the operator's Kubernetes clients.
public final class Connection {

  private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

  /// Longer than the minute between the API server's bookmark events, so healthy watches stay open.
  private static final Duration WATCH_IDLE_TIMEOUT = Duration.ofSeconds(75);

  private Connection() {}

  /// A client for the cluster that this process runs in, or that `KUBECONFIG` names.
  ///
  /// @param requests intercepts every request, for metrics
  public static KubernetesClient open(Interceptor requests) {
    return builder(withProxyRules(config(), System.getenv()), WATCH_IDLE_TIMEOUT)
        .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("metrics", requests))
        .build();
  }

  /// A client builder with the operator's serialization and transport.
  ///
  /// @param watchIdleTimeout how long a watch may be silent before it is reopened
  public static KubernetesClientBuilder builder(Config config, Duration watchIdleTimeout) {
    return new KubernetesClientBuilder()
        .withConfig(config)
        .withKubernetesSerialization(new LeanSerialization())
        .withTaskExecutor(Thread::startVirtualThread)
        .withHttpClientFactory(new Transport.ClientFactory(watchIdleTimeout));
  }

  /// A client that shares the connections of `base`, has its own timeout and never retries.
  public static KubernetesClient withTimeout(KubernetesClient base, Duration timeout) {
    return derive(base, timeout, base.getHttpClient().newBuilder());
  }

  /// Like [#withTimeout], and aborts its requests as soon as `allowed` returns false.
  ///
  /// @param base a client from [#open] or [#builder]; other clients cannot abort requests
  public static KubernetesClient guarded(
      KubernetesClient base, Duration timeout, BooleanSupplier allowed) {
    return derive(
        base, timeout, base.getHttpClient().newBuilder().tag(new InFlightRequestAborter(allowed)));
  }

  // Builds a new client, because raw() ignores a timeout set by Client.newClient(RequestConfig).
  private static KubernetesClient derive(
      KubernetesClient base, Duration timeout, HttpClient.DerivedClientBuilder http) {
    Config config =
        new ConfigBuilder(base.getConfiguration())
            .withRequestTimeout((int) timeout.toMillis())
            .withRequestRetryBackoffLimit(0)
            .build();
    return new KubernetesClientImpl(
        http.tag(config.getRequestConfig()).build(),
        config,
        BaseClient.DEFAULT_EXECUTOR_SUPPLIER,
        base.getKubernetesSerialization());
  }

  private static Config config() {
    return new ConfigBuilder(Config.autoConfigure(null))
        .withUserAgent("nodewright-operator/" + OperatorSettings.VERSION)
        .withConnectionTimeout((int) CONNECT_TIMEOUT.toMillis())
        .withRequestTimeout((int) READ_TIMEOUT.toMillis())
        .build();
  }

  /// Replaces fabric8's reading of the proxy variables, which rejects lists that kubectl accepts.
  private static Config withProxyRules(Config config, Map<String, String> environment) {
    URI server = URI.create(config.getMasterUrl());
    String found =
        server.getScheme().equals("http") ? config.getHttpProxy() : config.getHttpsProxy();
    String fromKubeconfig = found == null || environment.containsValue(found) ? "" : found;
    // Unlike kubectl, earlier releases reached the API server through ALL_PROXY, so that stays.
    Map<String, String> variables = new HashMap<>(environment);
    if (found != null) {
      variables.putIfAbsent(server.getScheme() + "_proxy", found);
    }
    String proxy = ProxyRules.of(server, fromKubeconfig, variables).map(URI::toString).orElse(null);
    config.setHttpProxy(proxy);
    config.setHttpsProxy(proxy);
    config.setNoProxy(new String[0]);
    return config;
  }
}
