package io.nodewright.operator.permissions;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.nodewright.operator.settings.OperatorSettings;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks the operator's RBAC permissions at startup, and logs the missing ones. The operator keeps
/// running either way.
public final class PermissionCheck {

  private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
  private static final Logger LOG = LoggerFactory.getLogger(PermissionCheck.class);

  private PermissionCheck() {}

  /// Starts the check in the background. It retries until the API server responds.
  public static void begin(KubernetesClient client, OperatorSettings settings) {
    Thread.ofVirtual().name("permissions").start(() -> checkWithRetries(client, settings));
  }

  private static void checkWithRetries(KubernetesClient client, OperatorSettings settings) {
    try {
      while (true) {
        try {
          report(
              missing(
                  needed(new SelfAccessReviews(client), settings),
                  new SelfAccessReviews(client)::allows));
          return;
        } catch (KubernetesClientException e) {
          LOG.atDebug().setCause(e).log("failed to check RBAC permissions; retrying");
          Thread.sleep(RETRY_DELAY);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// One message for each rule that is wholly or partly missing.
  static List<String> missing(List<RbacRule> needed, Predicate<Permission> allows) {
    List<String> lines = new ArrayList<>();
    for (RbacRule grant : needed) {
      List<String> verbs =
          grant.verbs().stream().filter(verb -> !allowed(grant, verb, allows)).toList();
      if (!verbs.isEmpty()) {
        lines.add(grant.missing(verbs));
      }
    }
    return lines;
  }

  private static boolean allowed(RbacRule grant, String verb, Predicate<Permission> allows) {
    List<String> names = grant.names().isEmpty() ? List.of("") : grant.names();
    return names.stream()
        .allMatch(
            name ->
                allows.test(
                    new Permission(
                        grant.group(), grant.resource(), verb, grant.namespace(), name)));
  }

  private static void report(List<String> missing) {
    missing.forEach(line -> LOG.error("missing RBAC permission: {}", line));
    if (missing.isEmpty()) {
      LOG.info("all required RBAC permissions are granted");
    }
  }

  private static List<RbacRule> needed(SelfAccessReviews reviews, OperatorSettings settings) {
    if (!settings.webhooks()) {
      return RequiredPermissions.of(settings, List.of(), List.of());
    }
    String namespace = settings.namespace();
    String service = settings.webhookService();
    return RequiredPermissions.of(
        settings,
        unlessForbidden(() -> reviews.validating(namespace, service)),
        unlessForbidden(() -> reviews.mutating(namespace, service)));
  }

  /// Treats a 403 as an empty list. The check itself reports the missing `list` permission.
  private static List<String> unlessForbidden(Supplier<List<String>> names) {
    try {
      return names.get();
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
        return List.of();
      }
      throw e;
    }
  }
}
