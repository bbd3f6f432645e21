package io.nodewright.cli.cluster;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads a kubeconfig's certificates and keys as leniently as kubectl does.
final class Pem {
  private static final Pattern CERTIFICATE =
      Pattern.compile("-----BEGIN CERTIFICATE-----([^-]*)-----END CERTIFICATE-----");

  private Pem() {}

  /// The content of a `…-data` field, whose base64 may have line breaks, or else of the file.
  static byte[] read(@Nullable String data, @Nullable String file) throws IOException {
    if (data != null) {
      return data.contains("-----BEGIN")
          ? data.getBytes(StandardCharsets.UTF_8)
          : Base64.getMimeDecoder().decode(data);
    }
    // Unlike Files, this stream names both the file and the cause in its errors.
    try (InputStream in = new FileInputStream(Objects.requireNonNull(file))) {
      return in.readAllBytes();
    }
  }

  /// The certificates, skipping any keys and comments between them. Also accepts DER.
  static List<Certificate> certificates(byte[] content) throws CertificateException {
    ByteArrayOutputStream der = new ByteArrayOutputStream();
    CERTIFICATE
        .matcher(new String(content, StandardCharsets.ISO_8859_1))
        .results()
        .forEach(block -> der.writeBytes(Base64.getMimeDecoder().decode(block.group(1))));
    return List.copyOf(
        CertificateFactory.getInstance("X.509")
            .generateCertificates(
                new ByteArrayInputStream(der.size() == 0 ? content : der.toByteArray())));
  }
}
