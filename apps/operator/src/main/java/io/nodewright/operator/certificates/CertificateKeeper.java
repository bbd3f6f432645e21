package io.nodewright.operator.certificates;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reconciles the webhook certificate, on every replica. Each reconcile reads the Secret and the
/// webhook configurations and takes the next step: issue a certificate, inject its CA, serve it
/// once it is trusted, or remove the old CA. The next reconcile retries any failure.
public final class CertificateKeeper implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(CertificateKeeper.class);
  private static final Duration AFTER_A_FAILURE = Duration.ofSeconds(2);
  private static final Duration AFTER_A_CONFLICT = Duration.ofMillis(100);
  private static final Duration LAST_LOOK = Duration.ofSeconds(2);
  private static final int CONFLICT = 409;

  private final KubernetesClient client;
  private final CertificateIdentity identity;
  private final CertificateTimes times;
  private final CertificateSource source;
  private final ServedCertificate served;
  private final Clock clock;
  private final WebhookTrust webhooks;
  private final TrustedSince trusted = new TrustedSince();
  private final Minting minting = new Minting();
  private final Semaphore wake = new Semaphore(0);
  private final CertificateWatches watches;
  private final Thread thread =
      Thread.ofPlatform().daemon().name("certificates").unstarted(this::keep);
  private volatile boolean closed;
  private boolean called;
  private volatile boolean accepted;
  private volatile Instant lastLook = Instant.MIN;
  private final AtomicLong looks = new AtomicLong();
  private String lastFailure = "";

  /// @param client for Secrets and webhook configurations; its writes do not require leadership
  /// @param served receives each certificate to serve
  public CertificateKeeper(
      KubernetesClient client,
      CertificateIdentity identity,
      CertificateTimes times,
      CertificateSource source,
      ServedCertificate served,
      Clock clock) {
    this.client = client;
    this.identity = identity;
    this.times = times;
    this.source = source;
    this.served = served;
    this.clock = clock;
    webhooks = new WebhookTrust(client, identity);
    watches = new CertificateWatches(client, identity, wake::release);
  }

  /// Starts the watches and the reconcile thread.
  public void start() {
    watches.start();
    thread.start();
  }

  /// Whether the serving certificate is valid and in every `caBundle`. False if no reconcile has
  /// succeeded within the CA overlap period, because the certificate's CA may have been removed
  /// since.
  public boolean ready() {
    ServingCertificate now = served.get();
    Instant time = clock.instant();
    return now != null
        && now.validAt(time)
        && accepted
        && lastLook.plus(times.overlap()).isAfter(time);
  }

  /// The number of successful reconciles. It stops growing if the loop is stuck.
  public long looks() {
    return looks.get();
  }

  @Override
  public void close() {
    closed = true;
    watches.close();
    wake.release();
    try {
      thread.join(LAST_LOOK);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void keep() {
    while (!closed) {
      Duration pause;
      try {
        pause = look();
        looks.incrementAndGet();
        lastFailure = "";
      } catch (KubernetesClientException e) {
        pause = failed(e);
      } catch (RuntimeException e) {
        // Keep serving the current certificate and retry, even after an unexpected error.
        LOG.atError().setCause(e).log("failed to reconcile the webhook certificate");
        pause = AFTER_A_FAILURE;
      }
      try {
        if (wake.tryAcquire(pause.toNanos(), TimeUnit.NANOSECONDS)) {
          wake.drainPermits();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  /// Reconciles once, and returns the delay until the next reconcile.
  private Duration look() {
    Instant began = clock.instant();
    WebhookTrust.Seen seen = webhooks.look();
    called |= !seen.bundles().isEmpty();
    Secret stored =
        client.secrets().inNamespace(identity.namespace()).withName(identity.secret()).get();
    if (source == CertificateSource.OPERATOR) {
      stored = improved(stored, seen, began);
    }
    ServingCertificate certificate = stored == null ? null : readable(stored);
    if (certificate == null) {
      return times.lookAgain();
    }
    String bundle = Pem.of(certificate.authorities());
    if (source == CertificateSource.OPERATOR
        && !seen.bundles().stream().allMatch(bundle::equals)
        && webhooks.inject(bundle)) {
      seen = webhooks.look();
    }
    Duration pause = serve(certificate, seen);
    lastLook = began;
    return pause;
  }

  /// Issues a certificate or removes old CAs, if needed. Returns the resulting Secret, or null if
  /// there is none.
  private @Nullable Secret improved(@Nullable Secret stored, WebhookTrust.Seen seen, Instant now) {
    ServingCertificate readable = stored == null ? null : readable(stored);
    NextStep step =
        stored == null
            ? new NextStep.Mint("none exists yet")
            : readable == null
                ? new NextStep.Mint("the stored one is invalid")
                : NextStep.of(
                    readable,
                    CertificateSecret.service(stored),
                    identity.service(),
                    identity.names(),
                    times,
                    now);
    return switch (step) {
      case NextStep.Keep _ -> stored;
      case NextStep.Mint(String why) ->
          seen.mayMint() && !abandoned(seen)
              ? written(stored, minted(seen, now), "issued a new webhook certificate: " + why)
              : stored;
      case NextStep.EndOverlap(ServingCertificate stays) ->
          written(stored, stays, "removed the previous CA from the bundle");
    };
  }

  /// Whether our webhook configurations existed and are now all gone. That indicates an uninstall,
  /// so a deleted Secret must not be recreated.
  private boolean abandoned(WebhookTrust.Seen seen) {
    return called && seen.bundles().isEmpty();
  }

  /// Issues a certificate. CAs that are currently trusted stay in the bundle for the overlap
  /// period, even if the Secret was lost, because replicas still serve certificates that they
  /// signed.
  private ServingCertificate minted(WebhookTrust.Seen seen, Instant now) {
    ServingCertificate made = minting.mint(identity.names(), now, times.life());
    SequencedSet<X509Certificate> authorities = new LinkedHashSet<>(made.authorities());
    authorities.addAll(seen.trusted(now));
    return new ServingCertificate(List.copyOf(authorities), made.chain(), made.key());
  }

  /// Creates the Secret, or updates it at the resourceVersion that was read. If two replicas race,
  /// one gets a conflict and uses the other's certificate.
  private Secret written(@Nullable Secret before, ServingCertificate certificate, String why) {
    Secret after;
    if (before == null) {
      Secret empty = CertificateSecret.empty(identity.namespace(), identity.secret());
      after =
          client.resource(CertificateSecret.write(empty, certificate, identity.service())).create();
    } else {
      after =
          client
              .resource(CertificateSecret.write(before, certificate, identity.service()))
              .lockResourceVersion(before.getMetadata().getResourceVersion())
              .update();
    }
    LOG.atInfo().addKeyValue("secret", identity.secret()).log(why);
    return after;
  }

  private Duration serve(ServingCertificate certificate, WebhookTrust.Seen seen) {
    Instant now = clock.instant();
    boolean trustedNow = seen.accepts(certificate, now);
    Instant since = trusted.since(certificate, trustedNow, now);
    ServingCertificate old = served.get();
    boolean nothingToLose = old == null || !old.validAt(now);
    boolean settled = trustedNow && !now.isBefore(since.plus(times.settle()));
    if (!certificate.leaf().equals(old == null ? null : old.leaf()) && (nothingToLose || settled)) {
      served.set(certificate);
      LOG.atInfo()
          .addKeyValue("expires", certificate.expiry())
          .addKeyValue("serial", served.serial())
          .log("serving a new certificate");
      old = certificate;
    }
    accepted = old != null && seen.accepts(old, now);
    boolean pending = old == null || !old.leaf().equals(certificate.leaf());
    return pending ? times.settle().dividedBy(4) : times.lookAgain();
  }

  private @Nullable ServingCertificate readable(Secret stored) {
    try {
      return CertificateSecret.read(stored);
    } catch (UnusableCertificate e) {
      tell("the Secret " + identity.secret() + " has no usable certificate: " + e.getMessage());
      return null;
    }
  }

  private Duration failed(KubernetesClientException e) {
    if (e.getCode() == CONFLICT) {
      return AFTER_A_CONFLICT; // another replica wrote first
    }
    tell("failed to reconcile the webhook certificate: " + e.getMessage());
    return times.lookAgain().compareTo(AFTER_A_FAILURE) < 0 ? times.lookAgain() : AFTER_A_FAILURE;
  }

  /// Logs a warning, unless it repeats the previous one with no successful reconcile in between.
  private void tell(String failure) {
    if (!failure.equals(lastFailure)) {
      LOG.warn(failure);
      lastFailure = failure;
    }
  }
}
