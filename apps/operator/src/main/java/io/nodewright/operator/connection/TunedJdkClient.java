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

  /// Offers ChaCha20 first. Without C2's intrinsics, which the image disables, it takes less than
  /// half the CPU of AES-GCM. A server that does not support it picks a later suite.
  @Override
  protected void additionalConfig(HttpClient.Builder builder) {
    String[] suites = ((SSLSocketFactory) SSLSocketFactory.getDefault()).getDefaultCipherSuites();
    Arrays.sort(suites, Comparator.comparing(suite -> !suite.contains("CHACHA20")));
    builder.sslParameters(new SSLParameters(suites, protocols));
  }
}
