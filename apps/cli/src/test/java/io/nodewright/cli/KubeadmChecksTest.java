package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The kubeadm sample's check of other control-plane nodes, which its end-to-end cluster lacks.
@EnabledOnOs(OS.LINUX)
class KubeadmChecksTest {
  private static final String SCRIPT =
      """
      . ../../samples/packages/kubeadm-upgrade/skyhook_dir/lib/checks.sh
      for name in await_api_server applying_node is_control_plane check_skew {control_plane,kubelet}_versions; do
        eval "$name() { :; }"
      done
      node_name() { echo cp1; }
      fail() { echo "${1%%;*}"; exit 1; }
      kube() {
        case $* in
          'get pods '*'nodeName!=cp1'*) [[ $0 == absent ]] || echo pod/etcd-cp2 ;;
          'wait pods '*'nodeName!=cp1'*) [[ $0 != down ]] ;;
          'get pods '*'component=etcd'*) echo pod/etcd-cp1; [[ $0 == absent || $0 == broken ]] || echo pod/etcd-cp2 ;;
          'get pods '*'component='*) ;;
          'get nodes '*control-plane*) echo node/cp1; [[ $0 == absent ]] || echo node/cp2 ;;
          *) [[ $2 == nodes ]] ;;
        esac
      }
      check_cluster
      echo passed
      """;

  @ParameterizedTest(name = "another member that is {0}: {1}")
  @CsvSource({
    "ready, passed",
    "absent, passed",
    "broken, cp2 has no etcd pod",
    "down, a control-plane pod of another node is not Ready"
  })
  void anUpgradeNeedsTheOtherMembers(String state, String expected) throws IOException {
    Process shell =
        new ProcessBuilder("bash", "-euc", SCRIPT, state).redirectErrorStream(true).start();

    assertEquals(
        expected,
        new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip());
  }
}
