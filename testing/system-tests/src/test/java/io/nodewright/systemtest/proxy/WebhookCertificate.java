package io.nodewright.systemtest.proxy;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.WebhookClientConfig;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.nodewright.api.Keys;
import io.nodewright.sandbox.OperatorProcess;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import javax.net.ssl.SSLSocket;

/// The webhooks' certificate, as the Secret stores it and as the API server sees it.
record WebhookCertificate(KubernetesClient client) {
  private static final int HANDSHAKE_MILLIS = 30_000;

  Resource<Secret> secret() {
    return client.secrets().inNamespace(OperatorProcess.NAMESPACE).withName("webhook-cert");
  }

  /// The Secret's certificate in base64; empty if there is none.
  String stored() {
    Secret secret = secret().get();
    return secret == null ? "" : secret.getData().getOrDefault("tls.crt", "");
  }

  /// Whether the operator serves `certificate`, and the webhook configuration trusts it.
  boolean served(String certificate) {
    WebhookClientConfig webhook =
        client
            .admissionRegistration()
            .v1()
            .validatingWebhookConfigurations()
            .withLabel(Keys.WEBHOOK_CONFIG)
            .list()
            .getItems()
            .getFirst()
            .getWebhooks()
            .getFirst()
            .getClientConfig();
    Config trust = new ConfigBuilder(Config.empty()).withCaCertData(webhook.getCaBundle()).build();
    try (SSLSocket socket =
        (SSLSocket)
            SSLUtils.sslContext(trust)
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), webhook.getService().getPort())) {
      socket.setSoTimeout(HANDSHAKE_MILLIS);
      Certificate expected =
          CertificateFactory.getInstance("X.509")
              .generateCertificate(
                  new ByteArrayInputStream(Base64.getDecoder().decode(certificate)));
      return socket.getSession().getPeerCertificates()[0].equals(expected);
    } catch (IOException | GeneralSecurityException _) {
      return false;
    }
  }
}
