package io.nodewright.cli.cluster;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/// Decides which CAs to trust for the API server. As in kubectl, if the kubeconfig has a CA, no
/// other CA is trusted. fabric8 would add Java's default CAs, and load them twice.
final class ServerTrust {

  private ServerTrust() {}

  /// @throws IOException or GeneralSecurityException if the CA certificates cannot be read
  static TrustManager[] of(Config config) throws IOException, GeneralSecurityException {
    boolean named = config.getCaCertData() != null || config.getCaCertFile() != null;
    return named && !config.isTrustCerts()
        ? trustOnlyKubeconfigCa(config)
        : SSLUtils.trustManagers(config);
  }

  private static TrustManager[] trustOnlyKubeconfigCa(Config config)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    for (Certificate each :
        Pem.certificates(Pem.read(config.getCaCertData(), config.getCaCertFile()))) {
      store.setCertificateEntry("authority-" + store.size(), each);
    }
    if (store.size() == 0) {
      throw new IOException("the certificate authority is not a certificate in PEM");
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return factory.getTrustManagers();
  }
}
