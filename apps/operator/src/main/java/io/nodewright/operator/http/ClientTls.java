package io.nodewright.operator.http;

import io.nodewright.operator.certificates.KeyPairs;
import io.nodewright.operator.certificates.Pem;
import io.nodewright.operator.certificates.UnusableCertificateException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/// The CAs to trust and the client certificate to present, from PEM text.
public final class ClientTls {
  private static final String BAD_KEY =
      "tls.key is not an unencrypted PEM private key in PKCS#1, PKCS#8 or EC format";

  private final String authorities;
  private final String chain;
  private final String key;

  /// @param authorities `ca.crt`; empty for the runtime's CAs
  /// @param chain `tls.crt`, the leaf first; empty for no client certificate
  /// @param key `tls.key`
  public ClientTls(String authorities, String chain, String key) {
    this.authorities = authorities;
    this.chain = chain;
    this.key = key;
  }

  public SSLContext context() throws IOException, GeneralSecurityException {
    if (chain.isEmpty() != key.isEmpty()) {
      throw new IOException("a client certificate needs both tls.crt and tls.key");
    }
    if (authorities.isEmpty() && chain.isEmpty()) {
      return SSLContext.getDefault();
    }
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(chain.isEmpty() ? null : identity(), authorities.isEmpty() ? null : trust(), null);
    return context;
  }

  private TrustManager[] trust() throws IOException, GeneralSecurityException {
    KeyStore store = emptyStore();
    for (Certificate certificate : certificates("ca.crt", authorities)) {
      store.setCertificateEntry("ca-" + store.size(), certificate);
    }
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    return trust.getTrustManagers();
  }

  private KeyManager[] identity() throws IOException, GeneralSecurityException {
    Certificate[] certificates = certificates("tls.crt", chain);
    PrivateKey privateKey = privateKey();
    // Check the key here, because the server would report a mismatch only as a failed handshake.
    if (!KeyPairs.match(certificates[0].getPublicKey(), privateKey)) {
      throw new IOException("tls.key does not belong to the first certificate in tls.crt");
    }
    char[] noPassword = {};
    KeyStore store = emptyStore();
    store.setKeyEntry("client", privateKey, noPassword, certificates);
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, noPassword);
    return keys.getKeyManagers();
  }

  private PrivateKey privateKey() throws IOException {
    try {
      return Pem.key(key.getBytes(StandardCharsets.UTF_8));
    } catch (UnusableCertificateException e) {
      throw new IOException(BAD_KEY, e);
    }
  }

  private static Certificate[] certificates(String name, String pem) throws CertificateException {
    try {
      Certificate[] certificates =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))
              .toArray(Certificate[]::new);
      if (certificates.length > 0) {
        return certificates;
      }
    } catch (CertificateException e) {
      throw new CertificateException(name + " is not a PEM certificate: " + e.getMessage(), e);
    }
    throw new CertificateException(name + " is not a PEM certificate");
  }

  private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    return store;
  }
}
