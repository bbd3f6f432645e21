package io.nodewright.oci.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class RegistryLoginsTest {
  private static final String DOCKER = ".docker/config.json";
  private static final String PODMAN = ".config/containers/auth.json";

  private final Path home;
  private final List<String> warnings = new ArrayList<>();
  private final Map<String, String> environment = new HashMap<>();

  RegistryLoginsTest(@TempDir Path home) {
    this.home = home;
    List.of("HOME", "PATH", "XDG_RUNTIME_DIR")
        .forEach(name -> environment.put(name, home.toString()));
  }

  @ParameterizedTest
  @CsvSource({
    "HOME, x, x/.docker/config.json",
    "HOME, x, x/.config/containers/auth.json",
    "DOCKER_CONFIG, x, x/config.json",
    "REGISTRY_AUTH_FILE, x, x",
    "XDG_RUNTIME_DIR, x, x/containers/auth.json",
    "XDG_CONFIG_HOME, x, x/containers/auth.json"
  })
  void findsTheFile(String variable, String value, String file) throws IOException {
    environment.put(variable, home.resolve(value).toString());
    write(file, "{" + auths("r.example") + "}");
    assertEquals("r.example", user("r.example"));
  }

  @ParameterizedTest
  @CsvSource({
    "r.example, https://r.example/, https://r.example/",
    "r.example, http://r.example/v2/, http://r.example/v2/",
    "r.example, https://r.example r.example, r.example",
    "r.example, r.example r.example/team, r.example/team",
    "r.example, r.example/tea r.example:5000 r.example.org, ''",
    "docker.io, docker.io, docker.io"
  })
  void choosesTheKey(String host, String keys, String chosen) throws IOException {
    write(DOCKER, "{" + auths(keys) + "}");
    assertEquals(chosen, user(host));
  }

  @Test
  void anExplicitFileBeatsDockers() throws IOException {
    write(DOCKER, "{" + auths("r.example/team") + "}");
    environment.put("REGISTRY_AUTH_FILE", write("x", "{" + auths("r.example") + "}").toString());
    assertEquals("r.example", user("r.example"));
  }

  @Test
  void base64MayHaveLineBreaks() throws IOException {
    write(DOCKER, "{\"auths\":{\"r.example\":{\"auth\":\"YWxpY2U6\\r\\ncw==\\n\"}}}");
    assertEquals("alice", user("r.example"));
  }

  @Test
  void theStoreBeatsAnOldPassword() throws IOException {
    helper("read -r server; printf '{\"Username\":\"%s\",\"Secret\":\"s\"}' \"stored $server\"");
    assertEquals("stored r.example", user("r.example"));
    assertEquals("stored https://index.docker.io/v1/", user("docker.io"));
  }

  @Test
  void aStoreWithoutTheLoginIsNotAnError() throws IOException {
    helper("echo credentials not found in native keychain; exit 1");
    assertEquals("", user("other.example"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "echo the keyring is locked; exit 1 | exit code 1: the keyring is locked",
        "echo sesame | did not return JSON",
        "echo '{\"Secret\":\"sesame\"}'; exit 2 | *****"
      })
  void aFailingHelperIsReportedUnlessPodmanHasALogin(String script, String reason)
      throws IOException {
    helper(script);
    assertEquals("", user("r.example"));
    String error = warnings.removeFirst();
    assertTrue(
        error.contains(reason) && error.contains(DOCKER) && !error.contains("sesame"), error);

    write(PODMAN, "{" + auths("r.example/team") + "}");
    assertEquals("r.example/team", user("r.example"));
    assertEquals(List.of(), warnings);
  }

  private String user(String host) throws IOException {
    return new RegistryLogins(environment, warnings::add)
        .find(Registry.parse(host + "/team", false), "image")
        .user();
  }

  private void helper(String script) throws IOException {
    write(DOCKER, "{\"credsStore\":\"test\"," + auths("r.example") + "}");
    Files.setPosixFilePermissions(
        write("docker-credential-test", "#!/bin/sh\n" + script),
        PosixFilePermissions.fromString("rwx------"));
  }

  /// Each entry's user name is its key.
  private static String auths(String keys) {
    return Stream.of(keys.split(" ", -1))
        .map(key -> "\"%s\":{\"username\":\"%s\",\"password\":\"p\"}".formatted(key, key))
        .collect(Collectors.joining(",", "\"auths\":{", "}"));
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(home.resolve(name).getParent());
    return Files.writeString(home.resolve(name), text);
  }
}
