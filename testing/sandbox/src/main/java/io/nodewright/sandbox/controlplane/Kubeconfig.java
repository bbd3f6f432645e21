package io.nodewright.sandbox.controlplane;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

final class Kubeconfig {
  private Kubeconfig() {}

  static String of(String server, String authority, CertificateAuthority.Identity identity) {
    return """
        apiVersion: v1
        kind: Config
        clusters:
        - name: sandbox
          cluster:
            server: %s
            certificate-authority-data: %s
        users:
        - name: sandbox
          user:
            client-certificate-data: %s
            client-key-data: %s
        contexts:
        - name: sandbox
          context: {cluster: sandbox, user: sandbox}
        current-context: sandbox
        """
        .formatted(
            server, base64(authority), base64(identity.certificate()), base64(identity.key()));
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}
