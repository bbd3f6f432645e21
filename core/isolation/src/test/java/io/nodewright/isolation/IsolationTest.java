package io.nodewright.isolation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IsolationTest {
  @TempDir private Path directory = Path.of("");

  @Test
  void theRemedyNamesOnlyTheSysctlsThatBlock() throws IOException {
    Path kernel = Files.createDirectory(directory.resolve("kernel"));
    Files.writeString(kernel.resolve("unprivileged_userns_clone"), "1\n");
    Files.writeString(kernel.resolve("apparmor_restrict_unprivileged_userns"), "1\n");

    String remedy = IsolationProbe.permissionRemedy(directory);

    assertTrue(remedy.endsWith("sysctl -w kernel.apparmor_restrict_unprivileged_userns=0"), remedy);
  }

  @Test
  void anUnusableDirectoryHasItsOwnRemedy() {
    assumeIsolation();

    IsolationProblem problem =
        IsolationProbe.inUserNamespace(directory.resolve("missing")).orElseThrow();

    assertTrue(problem.remedy().contains("TMPDIR"), problem.message());
  }

  @Test
  void aHostSeesTheMountsBelowUsrAndCannotChangeThem() throws IOException {
    assumeIsolation();
    String script =
        IsolationScripts.read(IsolationScripts.class, "mounts.sh")
            + """
            host() {
              mount_usr "$PWD" ,userxattr
              cd host/usr/local
              echo host >>'gpu 0/driver' && cat 'gpu 0/driver' a,b/file
              cat "$OLDPWD/host$(readlink .plain)"
              echo host >>"$OLDPWD/host$(readlink .plain)" || echo read-only
            }
            mount -t tmpfs -o nosuid tmpfs /usr/local
            mkdir /usr/local/{'gpu 0',a\\,b}
            mount -t tmpfs tmpfs '/usr/local/gpu 0'
            echo driver >'/usr/local/gpu 0/driver'
            echo comma >/usr/local/a,b/file
            echo plain >/usr/local/.plain
            unshare --user --map-root-user --mount bash -euc "$(declare -f); host" 2>/dev/null
            echo machine: && cat '/usr/local/gpu 0/driver' /usr/local/.plain
            chmod -R u+rwx . && rm -rf usr
            """;

    Process process =
        new ProcessBuilder("unshare", "--user", "--map-root-user", "--mount", "bash", "-c", script)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();

    assertEquals(
        List.of("driver", "host", "comma", "plain", "read-only", "machine:", "driver", "plain"),
        process.inputReader(UTF_8).readAllLines());
  }

  private void assumeIsolation() {
    Optional<IsolationProblem> problem = IsolationProbe.inUserNamespace(directory);
    assumeTrue(problem.isEmpty(), () -> problem.orElseThrow().message());
  }
}
