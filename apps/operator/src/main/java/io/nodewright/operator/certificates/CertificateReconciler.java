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
public final class CertificateReconciler implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(CertificateReconciler.class);
  private static final Duration FAILURE_BACKOFF = Duration.ofSeconds(2);
  private static final Duration CONFLICT_BACKOFF = Duration.ofMillis(100);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);
  private static final int CONFLICT = 409;

  private final KubernetesClient client;
  private final CertificateIdentity identity;
  private final CertificateRotationTiming times;
  private final CertificateSource source;
  private final ReloadableCertificate served;
  private final Clock clock;
  private final CaBundleInjector webhooks;
  private final TrustDurationTracker trusted = new TrustDurationTracker();
  private final CertificateIssuer issuer = new CertificateIssuer();
  private final Semaphore wake = new Semaphore(0);
  private final CertificateWatches watches;
  private final Thread thread =
      Thread.ofPlatform().daemon().name("certificates").unstarted(this::reconcileUntilClosed);
  private volatile boolean closed;
  private boolean webhooksExisted;
  private volatile boolean accepted;
  private volatile Instant lastReconcile = Instant.MIN;
  private final AtomicLong reconciles = new AtomicLong();
  private String lastFailure = "";

  /// @param client for Secrets and webhook configurations; its writes do not require leadership
  public CertificateReconciler(
      KubernetesClient client,
      CertificateIdentity identity,
      CertificateRotationTiming times,
      CertificateSource source,
      ReloadableCertificate served,
      Clock clock) {
    this.client = client;
    this.identity = identity;
    this.times = times;
    this.source = source;
    this.served = served;
    this.clock = clock;
    webhooks = new CaBundleInjector(client, identity);
    watches = new CertificateWatches(client, identity, wake::release);
  }

  /// Starts the watches and the reconcile thread.
  public void start() {
    watches.start();
    thread.start();
  }

  /// Whether the serving certificate is valid and trusted by every `caBundle`. False if the last
  /// successful reconcile is older than [CertificateRotationTiming#overlap], because another
  /// replica may have removed the certificate's CA in that time.
  public boolean ready() {
    ServingCertificate now = served.get();
    Instant time = clock.instant();
    return now != null
        && now.validAt(time)
        && accepted
        && lastReconcile.plus(times.overlap()).isAfter(time);
  }

  /// The number of successful reconciles. It stops growing if the loop is stuck.
  public long reconciles() {
    return reconciles.get();
  }

  @Override
  public void close() {
    closed = true;
    watches.close();
    wake.release();
    try {
      thread.join(STOP_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void reconcileUntilClosed() {
    while (!closed) {
      Duration pause;
      try {
        pause = reconcile();
        reconciles.incrementAndGet();
        lastFailure = "";
      } catch (KubernetesClientException e) {
        pause = failed(e);
      } catch (RuntimeException e) {
        // Keep serving the current certificate and retry, even after an unexpected error.
        LOG.atError().setCause(e).log("failed to reconcile the webhook certificate");
        pause = FAILURE_BACKOFF;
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
  private Duration reconcile() {
    Instant began = clock.instant();
    CaBundleInjector.CaBundles seen = webhooks.read();
    webhooksExisted |= !seen.bundles().isEmpty();
    Secret stored =
        client.secrets().inNamespace(identity.namespace()).withName(identity.secret()).get();
    if (source == CertificateSource.OPERATOR) {
      stored = rotateIfNeeded(stored, seen, began);
    }
    ServingCertificate certificate = stored == null ? null : parseOrNull(stored);
    if (certificate == null) {
      return times.resyncInterval();
    }
    String bundle = Pem.of(certificate.authorities());
    if (source == CertificateSource.OPERATOR
        && !seen.bundles().stream().allMatch(bundle::equals)
        && webhooks.inject(bundle)) {
      seen = webhooks.read();
    }
    Duration pause = serve(certificate, seen);
    lastReconcile = began;
    return pause;
  }

  /// Issues a certificate or removes old CAs, if needed. Returns the resulting Secret, or null if
  /// there is none.
  private @Nullable Secret rotateIfNeeded(
      @Nullable Secret stored, CaBundleInjector.CaBundles seen, Instant now) {
    ServingCertificate readable = stored == null ? null : parseOrNull(stored);
    RotationStep step =
        stored == null
            ? new RotationStep.Issue("none exists yet")
            : readable == null
                ? new RotationStep.Issue("the stored one is invalid")
                : RotationStep.of(
                    readable,
                    CertificateSecret.service(stored),
                    identity.service(),
                    identity.names(),
                    times,
                    now);
    return switch (step) {
      case RotationStep.Keep _ -> stored;
      case RotationStep.Issue(String why) ->
          seen.mayIssue() && !uninstalled(seen)
              ? store(stored, issue(seen, now), "issued a new webhook certificate: " + why)
              : stored;
      case RotationStep.RemoveOldCas(ServingCertificate stays) ->
          store(stored, stays, "removed the previous CA from the bundle");
    };
  }

  /// Whether our webhook configurations existed and are now all gone. That indicates an uninstall,
  /// so a deleted Secret must not be recreated.
  private boolean uninstalled(CaBundleInjector.CaBundles seen) {
    return webhooksExisted && seen.bundles().isEmpty();
  }

  /// Issues a certificate. The new CA bundle also keeps every CA that the webhooks now trust, even
  /// if the Secret was lost, because replicas still serve certificates signed by those CAs.
  private ServingCertificate issue(CaBundleInjector.CaBundles seen, Instant now) {
    ServingCertificate made = issuer.issue(identity.names(), now, times.lifetime());
    SequencedSet<X509Certificate> authorities = new LinkedHashSet<>(made.authorities());
    authorities.addAll(seen.trusted(now));
    return new ServingCertificate(List.copyOf(authorities), made.chain(), made.key());
  }

  /// Creates the Secret, or updates it at the resourceVersion that was read. If two replicas race,
  /// one gets a conflict and uses the other's certificate.
  private Secret store(@Nullable Secret before, ServingCertificate certificate, String why) {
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

  private Duration serve(ServingCertificate certificate, CaBundleInjector.CaBundles seen) {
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
    return pending ? times.settle().dividedBy(4) : times.resyncInterval();
  }

  private @Nullable ServingCertificate parseOrNull(Secret stored) {
    try {
      return CertificateSecret.read(stored);
    } catch (UnusableCertificateException e) {
      warnOnce("the Secret " + identity.secret() + " has no usable certificate: " + e.getMessage());
      return null;
    }
  }

  private Duration failed(KubernetesClientException e) {
    if (e.getCode() == CONFLICT) {
      return CONFLICT_BACKOFF; // another replica wrote first
    }
    warnOnce("failed to reconcile the webhook certificate: " + e.getMessage());
    return times.resyncInterval().compareTo(FAILURE_BACKOFF) < 0
        ? times.resyncInterval()
        : FAILURE_BACKOFF;
  }

  /// Logs a warning, unless it repeats the previous one with no successful reconcile in between.
  private void warnOnce(String failure) {
    if (!failure.equals(lastFailure)) {
      LOG.warn(failure);
      lastFailure = failure;
    }
  }
}
