package io.nodewright.operator.checks;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.util.encoders.DecoderException;

/// The CAs to trust and the client certificate to present, from PEM text.
final class ClientTls {
  private static final String BAD_KEY =
      "tls.key is not an unencrypted PEM private key in PKCS#1, PKCS#8 or EC format";

  private final String authorities;
  private final String chain;
  private final String key;

  /// @param authorities `ca.crt`; empty for the runtime's CAs
  /// @param chain `tls.crt`, the leaf first; empty for no client certificate
  /// @param key `tls.key`
  ClientTls(String authorities, String chain, String key) {
    this.authorities = authorities;
    this.chain = chain;
    this.key = key;
  }

  SSLContext context() throws IOException, GeneralSecurityException {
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
    // The server would report a mismatch only as a failed handshake.
    if (!isPair(certificates[0].getPublicKey(), privateKey)) {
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
    try (PEMParser parser = new PEMParser(new StringReader(key))) {
      // OpenSSL writes an EC key's parameters before the key.
      for (Object block = parser.readObject(); block != null; block = parser.readObject()) {
        if (block instanceof PEMKeyPair pair) {
          return new JcaPEMKeyConverter().getPrivateKey(pair.getPrivateKeyInfo());
        }
        if (block instanceof PrivateKeyInfo info) {
          return new JcaPEMKeyConverter().getPrivateKey(info);
        }
      }
    } catch (IOException | DecoderException | IllegalArgumentException e) {
      throw new IOException(BAD_KEY, e);
    }
    throw new IOException(BAD_KEY);
  }

  private static boolean isPair(PublicKey publicKey, PrivateKey privateKey)
      throws GeneralSecurityException {
    Signature signature =
        Signature.getInstance(
            switch (publicKey.getAlgorithm()) {
              case "EC" -> "SHA256withECDSA";
              case "EdDSA", "Ed25519", "Ed448" -> "EdDSA";
              default -> "SHA256withRSA";
            });
    try {
      signature.initSign(privateKey);
      signature.update(publicKey.getEncoded());
      byte[] signed = signature.sign();
      signature.initVerify(publicKey);
      signature.update(publicKey.getEncoded());
      return signature.verify(signed);
    } catch (InvalidKeyException | SignatureException _) {
      return false;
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
