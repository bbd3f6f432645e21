package io.nodewright.operator.certificates;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/// Holds a TLS server's certificate, which can be replaced without closing connections. Handshakes
/// fail until the first one is set.
public final class ReloadableCertificate {

  private final AtomicReference<CurrentAndPrevious> held =
      new AtomicReference<>(new CurrentAndPrevious(null, null));

  /// @param previous kept for handshakes in progress, which fetch the chain and the key in separate
  ///   calls
  private record CurrentAndPrevious(
      @Nullable ServingCertificate current, @Nullable ServingCertificate previous) {

    @Nullable ServingCertificate byAlias(@Nullable String alias) {
      if (current != null && alias(current).equals(alias)) {
        return current;
      }
      return previous != null && alias(previous).equals(alias) ? previous : null;
    }
  }

  /// Starts with a new self-signed certificate that exists only in memory.
  ///
  /// @param name the certificate's DNS name
  public static ReloadableCertificate selfSigned(String name, Instant now, Duration lifetime) {
    ReloadableCertificate served = new ReloadableCertificate();
    served.set(new CertificateIssuer().selfSigned(name, now, lifetime));
    return served;
  }

  /// A server TLS context that always presents the current certificate.
  public SSLContext context() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {new ServerKeySelector()}, null, new SecureRandom());
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JVM does not support TLS", e);
    }
  }

  /// The current certificate's serial number in hexadecimal; empty until one is set.
  public String serial() {
    ServingCertificate served = get();
    return served == null ? "" : alias(served);
  }

  @Nullable ServingCertificate get() {
    return held.get().current();
  }

  void set(ServingCertificate certificate) {
    held.updateAndGet(before -> new CurrentAndPrevious(certificate, before.current()));
  }

  private static String alias(ServingCertificate certificate) {
    return certificate.leaf().getSerialNumber().toString(16);
  }

  private final class ServerKeySelector extends X509ExtendedKeyManager {

    @Override
    public @Nullable String chooseEngineServerAlias(
        String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
      return aliasFor(keyType);
    }

    @Override
    public @Nullable String chooseServerAlias(
        String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
      return aliasFor(keyType);
    }

    private @Nullable String aliasFor(String keyType) {
      ServingCertificate served = get();
      return served != null && served.leaf().getPublicKey().getAlgorithm().equals(keyType)
          ? alias(served)
          : null;
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
      ServingCertificate served = held.get().byAlias(alias);
      return served == null ? null : served.chain().toArray(X509Certificate[]::new);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
      ServingCertificate served = held.get().byAlias(alias);
      return served == null ? null : served.key();
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
      String alias = aliasFor(keyType);
      return alias == null ? null : new String[] {alias};
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
      return null;
    }

    @Override
    public @Nullable String chooseClientAlias(
        String[] keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
      return null;
    }
  }
}
