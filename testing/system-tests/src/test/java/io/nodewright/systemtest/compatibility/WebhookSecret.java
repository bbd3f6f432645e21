package io.nodewright.systemtest.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.util.Base64;
import java.util.Date;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.bouncycastle.util.io.pem.PemWriter;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Keeps the webhook's private key out of the recordings.
///
/// On load, the recorded certificates are reissued with new keys. This avoids the operator's own
/// certificate code, because using it would hide a change to the certificate format.
final class WebhookSecret {
  private static final String CA = "ca.crt";
  private static final String CERTIFICATE = "tls.crt";
  private static final String KEY = "tls.key";
  private static final String PKCS8 = "PRIVATE KEY";

  private WebhookSecret() {}

  static void removeKey(JsonNode secret) throws IOException {
    ObjectNode data = secret.withObjectProperty("data");
    assertEquals(PKCS8, decode(data.required(KEY)).getType(), "the format that reissue writes");
    data.remove(KEY);
  }

  /// Generates keys, and certificates that differ from the recorded ones only in their keys and in
  /// a validity period that starts `age` later.
  static void reissue(JsonNode secret, Duration age) throws IOException, GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    KeyPair ca = generator.generateKeyPair();
    KeyPair server = generator.generateKeyPair();
    ObjectNode data = secret.withObjectProperty("data");
    data.put(CA, reissue(data.required(CA), age, ca, ca));
    data.put(CERTIFICATE, reissue(data.required(CERTIFICATE), age, server, ca));
    data.put(KEY, encode(PKCS8, server.getPrivate().getEncoded()));
  }

  private static String reissue(JsonNode recorded, Duration age, KeyPair subject, KeyPair issuer)
      throws IOException, GeneralSecurityException {
    X509CertificateHolder template = new X509CertificateHolder(decode(recorded).getContent());
    X509v3CertificateBuilder builder =
        new JcaX509v3CertificateBuilder(
            template.getIssuer(),
            template.getSerialNumber(),
            Date.from(template.getNotBefore().toInstant().plus(age)),
            Date.from(template.getNotAfter().toInstant().plus(age)),
            template.getSubject(),
            subject.getPublic());
    for (ASN1ObjectIdentifier extension : template.getExtensions().getExtensionOIDs()) {
      builder.addExtension(template.getExtension(extension));
    }
    try {
      var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(issuer.getPrivate());
      return encode("CERTIFICATE", builder.build(signer).getEncoded());
    } catch (OperatorCreationException e) {
      throw new GeneralSecurityException(e);
    }
  }

  private static PemObject decode(JsonNode value) throws IOException {
    String text = new String(Base64.getDecoder().decode(value.asString()), StandardCharsets.UTF_8);
    try (PemReader reader = new PemReader(new StringReader(text))) {
      return reader.readPemObject();
    }
  }

  private static String encode(String type, byte[] content) throws IOException {
    StringWriter text = new StringWriter();
    try (PemWriter writer = new PemWriter(text)) {
      writer.writeObject(new PemObject(type, content));
    }
    return Base64.getEncoder().encodeToString(text.toString().getBytes(StandardCharsets.UTF_8));
  }
}
