import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;

/// Converts a PEM bundle to a Java trust store. `keytool` imports only one certificate per run.
///
/// Usage: `java TrustStore.java BUNDLE STORE`
final class TrustStore {
  private TrustStore() {}

  public static void main(String[] arguments) throws IOException, GeneralSecurityException {
    // Unlike PKCS12, JKS can be read without its password.
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    try (InputStream bundle = Files.newInputStream(Path.of(arguments[0]))) {
      for (Certificate ca : CertificateFactory.getInstance("X.509").generateCertificates(bundle)) {
        store.setCertificateEntry("ca-" + store.size(), ca);
      }
    }
    try (OutputStream out = Files.newOutputStream(Path.of(arguments[1]))) {
      store.store(out, "changeit".toCharArray());
    }
  }
}
