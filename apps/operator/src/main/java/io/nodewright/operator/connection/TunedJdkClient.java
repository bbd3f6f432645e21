package io.nodewright.operator.connection;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.TlsVersion;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.net.http.HttpClient;
import java.util.Arrays;
import java.util.Comparator;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocketFactory;

/// Settings of the JDK's HTTP client that save CPU and memory, and that fabric8 does not expose.
final class TunedJdkClient extends JdkHttpClientFactory {

  private final String[] protocols;

  TunedJdkClient(Config config) {
    protocols =
        Arrays.stream(config.getTlsVersions()).map(TlsVersion::javaName).toArray(String[]::new);
  }

  @Override
  protected HttpClient.Builder createNewHttpClientBuilder() {
    return HttpClient.newBuilder().executor(Thread::startVirtualThread);
  }

  /// Prefers ChaCha20 cipher suites. The image disables the C2 compiler, and without its intrinsics
  /// AES-GCM takes over twice the CPU. A server that lacks ChaCha20 picks another suite.
  @Override
  protected void additionalConfig(HttpClient.Builder builder) {
    String[] suites = ((SSLSocketFactory) SSLSocketFactory.getDefault()).getDefaultCipherSuites();
    Arrays.sort(suites, Comparator.comparing(suite -> !suite.contains("CHACHA20")));
    builder.sslParameters(new SSLParameters(suites, protocols));
  }
}
