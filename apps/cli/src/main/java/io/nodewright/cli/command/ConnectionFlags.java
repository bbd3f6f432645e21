package io.nodewright.cli.command;

import io.nodewright.api.value.Durations;
import io.nodewright.cli.cluster.KubeconfigOverrides;
import io.nodewright.cli.console.UsageFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/// kubectl's connection flags. The less common ones are left out of each command's help.
final class ConnectionFlags {

  /// Stands for "no timeout": the longest timeout that OkHttp accepts.
  private static final Duration UNLIMITED = Duration.ofMillis(Integer.MAX_VALUE);

  @Option(
      names = "--kubeconfig",
      scope = ScopeType.INHERIT,
      paramLabel = "<file>",
      description = "Path to the kubeconfig file.")
  private String kubeconfig = "";

  @Option(
      names = "--context",
      scope = ScopeType.INHERIT,
      paramLabel = "<name>",
      description = "The kubeconfig context to use.")
  private String context = "";

  @Option(
      names = "--cluster",
      scope = ScopeType.INHERIT,
      paramLabel = "<name>",
      description = "The kubeconfig cluster to use.")
  private String cluster = "";

  @Option(
      names = "--user",
      scope = ScopeType.INHERIT,
      paramLabel = "<name>",
      description = "The kubeconfig user to use.")
  private String user = "";

  @Option(
      names = {"-s", "--server"},
      scope = ScopeType.INHERIT,
      paramLabel = "<url>",
      description = "Address of the API server.")
  private String server = "";

  @Option(
      names = "--token",
      scope = ScopeType.INHERIT,
      paramLabel = "<token>",
      description = "Bearer token for the API server.")
  private String token = "";

  @Option(
      names = "--as",
      scope = ScopeType.INHERIT,
      paramLabel = "<user>",
      description = "User to impersonate; see also --as-group and --as-uid.")
  private String as = "";

  @Option(names = "--as-uid", scope = ScopeType.INHERIT, hidden = true)
  private String asUid = "";

  @Option(names = "--certificate-authority", scope = ScopeType.INHERIT, hidden = true)
  private String certificateAuthority = "";

  @Option(names = "--client-certificate", scope = ScopeType.INHERIT, hidden = true)
  private String clientCertificate = "";

  @Option(names = "--client-key", scope = ScopeType.INHERIT, hidden = true)
  private String clientKey = "";

  @Option(names = "--tls-server-name", scope = ScopeType.INHERIT, hidden = true)
  private String tlsServerName = "";

  @Option(names = "--as-group", scope = ScopeType.INHERIT, hidden = true)
  private List<String> groups = new ArrayList<>();

  @Option(names = "--insecure-skip-tls-verify", scope = ScopeType.INHERIT, hidden = true)
  private boolean insecure;

  @Option(
      names = "--request-timeout",
      scope = ScopeType.INHERIT,
      paramLabel = "<duration>",
      description = "Timeout of each API request; 0 for none (default: 30s).")
  private String timeout = "";

  KubeconfigOverrides target() {
    Map<String, String> flags = new HashMap<>();
    flags.put("--kubeconfig", kubeconfig);
    flags.put("--context", context);
    flags.put("--cluster", cluster);
    flags.put("--user", user);
    flags.put("--server", server);
    flags.put("--token", token);
    flags.put("--as", as);
    flags.put("--as-uid", asUid);
    flags.put("--certificate-authority", certificateAuthority);
    flags.put("--client-certificate", clientCertificate);
    flags.put("--client-key", clientKey);
    flags.put("--tls-server-name", tlsServerName);
    flags.put("--insecure-skip-tls-verify", insecure ? "true" : "");
    return new KubeconfigOverrides(flags, groups);
  }

  Duration timeout(Duration fallback) {
    if (timeout.isEmpty()) {
      return fallback;
    }
    return Durations.parse(timeout.matches("[0-9]+") ? timeout + "s" : timeout)
        .filter(value -> !value.isNegative())
        .map(value -> value.isZero() || value.compareTo(UNLIMITED) > 0 ? UNLIMITED : value)
        .orElseThrow(
            () ->
                new UsageFailure(
                    "invalid --request-timeout \"" + timeout + "\": expected a duration like 30s"));
  }
}
