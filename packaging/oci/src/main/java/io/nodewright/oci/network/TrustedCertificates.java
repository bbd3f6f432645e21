package io.nodewright.oci.network;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/// The CAs to trust for a registry. Includes the CA files that other container tools read, which
/// Java ignores by default.
final class TrustedCertificates {
  private static final List<String> SYSTEM_BUNDLES =
      List.of(
          "/etc/ssl/certs/ca-certificates.crt",
          "/etc/pki/tls/certs/ca-bundle.crt",
          "/etc/ssl/cert.pem");

  private TrustedCertificates() {}

  /// Trusts Java's own CAs, the system's, `SSL_CERT_FILE`, and `certs.d/HOST/*.crt`.
  static SSLContext context(String host, Map<String, String> environment) throws IOException {
    try {
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, null);
      List<Certificate> all = new ArrayList<>(List.of(manager(null).getAcceptedIssuers()));
      for (String bundle : SYSTEM_BUNDLES) {
        all.addAll(optional(Path.of(bundle)));
      }
      String named = environment.getOrDefault("SSL_CERT_FILE", "");
      if (!named.isEmpty()) {
        all.addAll(required(Path.of(named)));
      }
      for (Path file : ofRegistry(host, environment)) {
        all.addAll(required(file));
      }
      for (int i = 0; i < all.size(); i++) {
        store.setCertificateEntry(Integer.toString(i), all.get(i));
      }
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {manager(store)}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("failed to set up TLS: " + e.getMessage(), e);
    }
  }

  private static X509TrustManager manager(@Nullable KeyStore store)
      throws GeneralSecurityException {
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return (X509TrustManager) factory.getTrustManagers()[0];
  }

  private static List<Path> ofRegistry(String host, Map<String, String> environment)
      throws IOException {
    ConfigDirectories user = new ConfigDirectories(environment);
    List<Path> files = new ArrayList<>();
    for (Path root :
        List.of(
            user.docker(), user.containers(), Path.of("/etc/docker"), Path.of("/etc/containers"))) {
      Path directory = root.resolve("certs.d").resolve(host);
      if (Files.isDirectory(directory) && Files.isReadable(directory)) {
        try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, "*.crt")) {
          found.forEach(files::add);
        }
      }
    }
    return files;
  }

  private static Collection<? extends Certificate> optional(Path file) {
    try {
      return required(file);
    } catch (IOException e) {
      return List.of(); // another distribution's path, or a bundle that Java cannot parse
    }
  }

  private static Collection<? extends Certificate> required(Path file) throws IOException {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new IOException(file + ": cannot read this CA file");
    }
    try (InputStream in = Files.newInputStream(file)) {
      return CertificateFactory.getInstance("X.509").generateCertificates(in);
    } catch (CertificateException e) {
      throw new IOException(file + ": expected PEM certificates", e);
    }
  }
}
