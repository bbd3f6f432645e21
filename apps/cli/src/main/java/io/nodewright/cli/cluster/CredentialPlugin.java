package io.nodewright.cli.cluster;

import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.ExecConfig;
import io.fabric8.kubernetes.client.OAuthTokenProvider;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.console.JsonYamlPrinter;
import java.io.Console;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Runs a kubeconfig's `exec` credential plugin as kubectl does: without a shell, with the request
/// in `KUBERNETES_EXEC_INFO`, and with stderr passed through to the user. fabric8's own
/// implementation mistakes a warning on stderr for the response, and then continues without
/// credentials.
final class CredentialPlugin implements OAuthTokenProvider {

  private static final JsonMapper JSON = new JsonMapper();

  /// A token is renewed this long before it expires.
  private static final Duration EXPIRY_MARGIN = Duration.ofSeconds(10);

  private final String user;
  private final ExecConfig exec;
  private final Path kubeconfig;
  private final Cluster cluster;
  private @Nullable Credentials last;

  /// @param kubeconfig the file that names the plugin; relative paths start at its directory
  CredentialPlugin(String user, ExecConfig exec, File kubeconfig, Cluster cluster) {
    this.user = user;
    this.exec = exec;
    this.kubeconfig = kubeconfig.getAbsoluteFile().toPath();
    this.cluster = cluster;
  }

  /// The plugin's response: either a token, or a certificate and its key in PEM. Unused parts are
  /// empty.
  record Credentials(String token, String certificate, String key, Instant expiry) {}

  /// Returns the cached credentials, or runs the plugin if they are missing or about to expire.
  ///
  /// @throws Failure if the plugin fails
  synchronized Credentials credentials() {
    Credentials known = last;
    if (known == null || Instant.now().isAfter(known.expiry().minus(EXPIRY_MARGIN))) {
      known = read(runPlugin());
      last = known;
    }
    return known;
  }

  @Override
  public String getToken() {
    return credentials().token();
  }

  private String runPlugin() {
    ProcessBuilder builder = new ProcessBuilder(command());
    Optional.ofNullable(exec.getEnv())
        .orElse(List.of())
        .forEach(each -> builder.environment().put(each.getName(), each.getValue()));
    boolean interactive = hasTerminal() && !"Never".equals(exec.getInteractiveMode());
    builder
        .environment()
        .put("KUBERNETES_EXEC_INFO", JSON.writeValueAsString(execInfo(interactive)));
    builder.redirectError(ProcessBuilder.Redirect.INHERIT);
    if (interactive) {
      builder.redirectInput(ProcessBuilder.Redirect.INHERIT);
    }
    try {
      Process process = builder.start();
      process.getOutputStream().close();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      int code = process.waitFor();
      if (code != 0) {
        throw failed("failed with exit code " + code);
      }
      return output;
    } catch (IOException e) {
      String why = ConnectionResolver.firstLine(e);
      throw failed(
          (why.contains("No such file") ? "is not installed" : "cannot be run: " + why) + hint());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw failed("was interrupted");
    }
  }

  private List<String> command() {
    String program = exec.getCommand();
    List<String> command = new ArrayList<>();
    command.add(
        program.contains(File.separator)
            ? kubeconfig.resolveSibling(program).normalize().toString()
            : program);
    command.addAll(Optional.ofNullable(exec.getArgs()).orElse(List.of()));
    return command;
  }

  private ObjectNode execInfo(boolean interactive) {
    ObjectNode execInfo = JsonYamlPrinter.object();
    execInfo.put("kind", "ExecCredential");
    execInfo.put("apiVersion", exec.getApiVersion());
    ObjectNode spec = execInfo.putObject("spec");
    spec.put("interactive", interactive);
    if (Boolean.TRUE.equals(exec.getProvideClusterInfo())) {
      ObjectNode about = spec.putObject("cluster");
      about.put("server", cluster.getServer());
      put(about, "tls-server-name", cluster.getTlsServerName());
      put(about, "proxy-url", cluster.getProxyUrl());
      put(about, "certificate-authority-data", caData());
      if (Boolean.TRUE.equals(cluster.getInsecureSkipTlsVerify())) {
        about.put("insecure-skip-tls-verify", true);
      }
    }
    return execInfo;
  }

  private static void put(ObjectNode json, String member, @Nullable String value) {
    if (value != null && !value.isEmpty()) {
      json.put(member, value);
    }
  }

  private @Nullable String caData() {
    String file = cluster.getCertificateAuthority();
    if (cluster.getCertificateAuthorityData() != null || file == null || file.isEmpty()) {
      return cluster.getCertificateAuthorityData();
    }
    try {
      return Base64.getEncoder()
          .encodeToString(Files.readAllBytes(kubeconfig.resolveSibling(file)));
    } catch (IOException e) {
      return null; // the connection reads this file too, and reports the error
    }
  }

  private Credentials read(String output) {
    JsonNode read;
    try {
      read = JSON.readTree(output);
    } catch (JacksonException e) {
      throw failed("did not return JSON");
    }
    String version = read.path("apiVersion").stringValue("");
    if (!version.equals(exec.getApiVersion())) {
      throw failed(
          "returned API version \"%s\", but the kubeconfig requires \"%s\""
              .formatted(version, exec.getApiVersion()));
    }
    JsonNode status = read.path("status");
    Credentials credentials =
        new Credentials(
            status.path("token").stringValue(""),
            status.path("clientCertificateData").stringValue(""),
            status.path("clientKeyData").stringValue(""),
            parseExpiry(status.path("expirationTimestamp").stringValue("")));
    if (credentials.token().isEmpty()
        && (credentials.certificate().isEmpty() || credentials.key().isEmpty())) {
      throw failed("returned neither a token nor a certificate and its key");
    }
    return credentials;
  }

  private static Instant parseExpiry(String text) {
    try {
      return text.isEmpty() ? Instant.MAX : Instant.parse(text);
    } catch (DateTimeParseException e) {
      return Instant.MAX; // assume no expiry; the API server still rejects an expired token
    }
  }

  private Failure failed(String how) {
    return new Failure(
        "user \"%s\": credential plugin \"%s\" %s".formatted(user, exec.getCommand(), how));
  }

  private String hint() {
    String hint = exec.getInstallHint();
    return hint == null || hint.isBlank() ? "" : "; " + hint.strip().replaceAll("\\s*\n\\s*", " ");
  }

  private static boolean hasTerminal() {
    return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
  }
}
