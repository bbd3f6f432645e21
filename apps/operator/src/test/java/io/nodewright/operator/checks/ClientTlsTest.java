package io.nodewright.operator.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.nodewright.operator.http.ClientTls;
import io.nodewright.operator.settings.PrometheusSettings;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLParameters;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Queries a server that requires a client certificate.
@Tag("extended")
class ClientTlsTest {
  private final KeyPair authority = keys("EC");
  private final HttpsServer server =
      HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
  private final List<String> clients = new CopyOnWriteArrayList<>();
  private final Path secret;

  ClientTlsTest(@TempDir Path secret) throws Exception {
    this.secret = secret;
    String ca = certificate("ca", authority);
    Files.writeString(secret.resolve("ca.crt"), ca);
    KeyPair serving = keys("EC");
    ClientTls tls = new ClientTls(ca, certificate("server", serving), key(serving, "PRIVATE KEY"));
    server.setHttpsConfigurator(
        new HttpsConfigurator(tls.context()) {
          @Override
          public void configure(HttpsParameters connection) {
            SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
            parameters.setNeedClientAuth(true);
            connection.setSSLParameters(parameters);
          }
        });
    server.createContext(
        "/",
        exchange -> {
          clients.add(((HttpsExchange) exchange).getSSLSession().getPeerPrincipal().getName());
          exchange.sendResponseHeaders(200, 0);
          exchange
              .getResponseBody()
              .write("{\"data\":{\"result\":[]}}".getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @ParameterizedTest
  @CsvSource({
    "RSA, RSA PRIVATE KEY",
    "RSA, PRIVATE KEY",
    "EC, EC PRIVATE KEY",
    "EC, PRIVATE KEY",
    "Ed25519, PRIVATE KEY"
  })
  void theCertificateIsPresentedAndReloaded(String algorithm, String format) throws Exception {
    for (String name : List.of("first", "rotated")) {
      KeyPair keys = keys(algorithm);
      Files.writeString(secret.resolve("tls.crt"), certificate(name, keys));
      Files.writeString(secret.resolve("tls.key"), key(keys, format));
      assertEquals("", query());
    }
    assertEquals(List.of("CN=first", "CN=rotated"), clients);
  }

  @Test
  void withoutACertificateTheCheckFails() {
    String failure = query();
    assertTrue(failure.startsWith("the request to https://127.0.0.1:"), failure);
  }

  @Test
  void anUnusableSecretNamesTheKeyAtFault() throws Exception {
    Files.writeString(secret.resolve("tls.crt"), certificate("client", keys("EC")));
    assertUnusable("a client certificate needs both tls.crt and tls.key");
    Files.writeString(secret.resolve("tls.key"), key(keys("EC"), "PRIVATE KEY"));
    assertUnusable("tls.key does not belong to the first certificate");
    Files.writeString(secret.resolve("tls.key"), pem("PRIVATE KEY", new byte[] {1, 2, 3}));
    assertUnusable("tls.key is not an unencrypted PEM private key");
    Files.writeString(secret.resolve("tls.key"), "text");
    assertUnusable("tls.key is not an unencrypted PEM private key");
    Files.writeString(secret.resolve("tls.crt"), "text");
    assertUnusable("tls.crt is not a PEM certificate");
  }

  private void assertUnusable(String cause) {
    String failure = query();
    assertTrue(failure.startsWith("cannot read the Prometheus credentials: " + cause), failure);
  }

  private String query() {
    String url = "https://127.0.0.1:" + server.getAddress().getPort();
    return new PrometheusClient(new PrometheusSettings(url, secret, Duration.ofMinutes(1)))
        .query("up == 0")
        .orElse("");
  }

  private static KeyPair keys(String algorithm) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    if (algorithm.equals("RSA")) {
      generator.initialize(2048);
    }
    return generator.generateKeyPair();
  }

  private String certificate(String name, KeyPair keys)
      throws IOException, OperatorCreationException {
    return pem(
        "CERTIFICATE",
        new X509v3CertificateBuilder(
                new X500Name("CN=ca"),
                BigInteger.ONE,
                Date.from(Instant.parse("2020-01-01T00:00:00Z")),
                Date.from(Instant.parse("2120-01-01T00:00:00Z")),
                new X500Name("CN=" + name),
                SubjectPublicKeyInfo.getInstance(keys.getPublic().getEncoded()))
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(name.equals("ca")))
            .addExtension(
                Extension.subjectAlternativeName,
                false,
                new GeneralNames(new GeneralName(GeneralName.iPAddress, "127.0.0.1")))
            .build(new JcaContentSignerBuilder("SHA256withECDSA").build(authority.getPrivate()))
            .getEncoded());
  }

  private static String key(KeyPair keys, String format) throws IOException {
    PrivateKeyInfo info = PrivateKeyInfo.getInstance(keys.getPrivate().getEncoded());
    return pem(
        format,
        switch (format) {
          case "RSA PRIVATE KEY" -> info.parsePrivateKey().toASN1Primitive().getEncoded();
          case "EC PRIVATE KEY" ->
              new org.bouncycastle.asn1.sec.ECPrivateKey(
                      384,
                      ((ECPrivateKey) keys.getPrivate()).getS(),
                      info.getPrivateKeyAlgorithm().getParameters())
                  .getEncoded();
          default -> info.getEncoded();
        });
  }

  private static String pem(String type, byte[] content) throws IOException {
    StringWriter text = new StringWriter();
    try (PemWriter writer = new PemWriter(text)) {
      writer.writeObject(new PemObject(type, content));
    }
    return text.toString();
  }
}
