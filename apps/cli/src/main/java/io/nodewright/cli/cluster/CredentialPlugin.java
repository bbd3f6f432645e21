package io.nodewright.cli.cluster;

import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.ExecConfig;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.console.JsonYamlPrinter;
import java.io.Console;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Runs a kubeconfig's `exec` credential plugin as kubectl does: without a shell, with the request
/// in `KUBERNETES_EXEC_INFO`, and with stderr passed through to the user. fabric8's own
/// implementation mistakes a warning on stderr for the response, and then continues without
/// credentials.
final class CredentialPlugin {

  private static final JsonMapper JSON = new JsonMapper();

  private final Kubeconfig.SelectedContext context;
  private final ExecConfig exec;
  private final Cluster cluster;

  CredentialPlugin(Kubeconfig.SelectedContext context) {
    this.context = context;
    this.exec = context.user().value().getExec();
    this.cluster = context.cluster().value();
  }

  /// The plugin's response: a token, a client certificate, or both. An unused part is empty.
  record Credentials(String token, List<KeyManager> keys, Instant expiry) {}

  /// @throws Failure if the plugin fails or its response is unusable
  Credentials run() {
    if (exec.getCommand() == null || exec.getApiVersion() == null) {
      throw KubeconfigFile.unusable(
          context.user().file(),
          "user \"%s\" needs exec.command and exec.apiVersion".formatted(context.user().name()));
    }
    return read(runPlugin());
  }

  private boolean interactive() {
    boolean interactive = !"Never".equals(exec.getInteractiveMode()) && stdinIsTerminal();
    if (!interactive && "Always".equals(exec.getInteractiveMode())) {
      throw failed("has interactiveMode Always, but standard input is not a terminal");
    }
    return interactive;
  }

  private String runPlugin() {
    ProcessBuilder builder = new ProcessBuilder(command());
    for (var variable : Optional.ofNullable(exec.getEnv()).orElse(List.of())) {
      if (variable.getName() == null || !variable.getName().matches("[^=]+")) {
        throw failed("has an env entry without a valid name in " + context.user().file());
      }
      builder
          .environment()
          .put(variable.getName(), Objects.requireNonNullElse(variable.getValue(), ""));
    }
    boolean interactive = interactive();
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
            ? context
                .user()
                .file()
                .getAbsoluteFile()
                .toPath()
                .resolveSibling(program)
                .normalize()
                .toString()
            : program);
    Optional.ofNullable(exec.getArgs())
        .orElse(List.of())
        .forEach(each -> command.add(Objects.requireNonNullElse(each, "")));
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
      if (Boolean.TRUE.equals(cluster.getDisableCompression())) {
        about.put("disable-compression", true);
      }
      about.set(
          "config", context.execConfig().isMissingNode() ? JSON.nullNode() : context.execConfig());
    }
    return execInfo;
  }

  private static void put(ObjectNode json, String member, @Nullable String value) {
    if (value != null && !value.isEmpty()) {
      json.put(member, value);
    }
  }

  private @Nullable String caData() {
    String file = context.cluster().resolve(cluster.getCertificateAuthority());
    String data = cluster.getCertificateAuthorityData();
    try {
      return data == null && file == null
          ? null
          : Base64.getEncoder().encodeToString(Pem.read(data, file));
    } catch (IOException | IllegalArgumentException e) {
      return null; // the connection reads this file too, and reports the error
    }
  }

  private Credentials read(String output) {
    JsonNode read;
    try {
      read = KubeconfigFile.parse(output.getBytes(StandardCharsets.UTF_8));
    } catch (JacksonException | YamlEngineException _) {
      read = JSON.missingNode(); // the parser's message may quote a token
    }
    if (!read.isObject()) {
      throw failed("did not return an ExecCredential in JSON or YAML");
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
            status.path("token").stringValue("").strip(),
            keys(status),
            parseExpiry(status.path("expirationTimestamp").stringValue("")));
    if (credentials.token().isEmpty() && credentials.keys().isEmpty()) {
      throw failed("returned neither a token nor a certificate and its key");
    }
    if (!credentials.token().matches("\\p{Print}*")) {
      throw failed("returned a token with a line break or another unprintable character");
    }
    return credentials;
  }

  private List<KeyManager> keys(JsonNode status) {
    String certificate = status.path("clientCertificateData").stringValue("");
    String key = status.path("clientKeyData").stringValue("");
    if (certificate.isEmpty() != key.isEmpty()) {
      throw failed("returned only one of clientCertificateData and clientKeyData");
    }
    try {
      return key.isEmpty()
          ? List.of()
          : List.of(ClientKey.managers(Pem.read(certificate, null), Pem.read(key, null)));
    } catch (IOException | GeneralSecurityException | RuntimeException e) {
      throw failed("returned an unusable certificate or key: " + ConnectionResolver.firstLine(e));
    }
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
        "user \"%s\": credential plugin \"%s\" %s"
            .formatted(context.user().name(), exec.getCommand(), how));
  }

  private String hint() {
    String hint = exec.getInstallHint();
    return hint == null || hint.isBlank() ? "" : "; " + hint.strip().replaceAll("\\s*\n\\s*", " ");
  }

  /// Asks the shell, because `System.console()` also requires stdout to be a terminal.
  private static boolean stdinIsTerminal() {
    ProcessBuilder test = new ProcessBuilder("/bin/sh", "-c", "test -t 0");
    try {
      return test.redirectInput(ProcessBuilder.Redirect.INHERIT).start().onExit().join().exitValue()
          == 0;
    } catch (IOException _) {
      return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    }
  }
}
