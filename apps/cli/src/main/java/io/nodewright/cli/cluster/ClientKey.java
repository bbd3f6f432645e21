package io.nodewright.cli.cluster;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;

/// Loads a kubeconfig's client certificate and key. fabric8's loader cannot read EC keys in PKCS#8,
/// which `openssl genpkey` writes. For any EC key, fabric8 also loads a second security provider,
/// which takes a fifth of a short command's run time.
final class ClientKey {

  private static final char[] NO_PASSWORD = {};

  private ClientKey() {}

  /// Returns an HTTP client builder with the TLS keys and CAs of `config`, and clears them from
  /// `config` so that fabric8 does not load them again.
  ///
  /// @throws IOException or GeneralSecurityException if the key or certificate is unusable
  static HttpClient.Builder with(Config config, HttpClient.Factory transport)
      throws IOException, GeneralSecurityException {
    KeyManager[] keys = managers(config);
    TrustManager[] trusted = ServerTrust.of(config);
    config.setCaCertData(null);
    config.setCaCertFile(null);
    config.setClientCertData(null);
    config.setClientCertFile(null);
    config.setClientKeyData(null);
    config.setClientKeyFile(null);
    return transport.newBuilder(config).sslContext(keys, trusted);
  }

  private static KeyManager[] managers(Config config) throws IOException, GeneralSecurityException {
    return isIn(config)
        ? managers(
            Pem.read(config.getClientCertData(), config.getClientCertFile()),
            Pem.read(config.getClientKeyData(), config.getClientKeyFile()))
        : SSLUtils.keyManagers(config);
  }

  static KeyManager[] managers(byte[] certificates, byte[] key)
      throws IOException, GeneralSecurityException {
    // The store exists only in memory. JKS avoids the 10,000 hash rounds of PKCS12's key
    // derivation.
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, NO_PASSWORD);
    store.setKeyEntry(
        "client",
        privateKey(Reader.of(new String(key, StandardCharsets.UTF_8))),
        NO_PASSWORD,
        Pem.certificates(certificates).toArray(new Certificate[0]));
    KeyManagerFactory factory =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(store, NO_PASSWORD);
    return factory.getKeyManagers();
  }

  /// Whether `config` has both a client certificate and its key.
  static boolean isIn(Config config) {
    return (config.getClientKeyData() != null || config.getClientKeyFile() != null)
        && (config.getClientCertData() != null || config.getClientCertFile() != null);
  }

  /// Reads the first private key in the PEM text. An EC key file may have curve parameters first.
  private static PrivateKey privateKey(Reader text) throws IOException, GeneralSecurityException {
    try (PEMParser pem = new PEMParser(text)) {
      for (Object found = pem.readObject(); found != null; found = pem.readObject()) {
        if (found instanceof PEMKeyPair pair) {
          return privateKey(pair.getPrivateKeyInfo());
        }
        if (found instanceof PrivateKeyInfo info) {
          return privateKey(info);
        }
      }
    }
    throw new IOException("the client key is not an unencrypted private key in PEM");
  }

  /// Converts the key, looking up its algorithm by OID. Java's built-in security providers know the
  /// OID but may not know the name, and a failed lookup makes Java load every other provider.
  private static PrivateKey privateKey(PrivateKeyInfo info)
      throws IOException, GeneralSecurityException {
    return KeyFactory.getInstance(info.getPrivateKeyAlgorithm().getAlgorithm().getId())
        .generatePrivate(new PKCS8EncodedKeySpec(info.getEncoded()));
  }
}
