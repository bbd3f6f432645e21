package io.nodewright.cli.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/// kubectl's connection flags, which override the kubeconfig.
///
/// @param flags values by long flag name, such as `--context`
/// @param groups the values of the repeatable `--as-group`
public record KubeconfigOverrides(Map<String, String> flags, List<String> groups) {

  public KubeconfigOverrides {
    flags = Map.copyOf(flags);
    groups = List.copyOf(groups);
  }

  /// The value of `--name`; empty if it was not given.
  String flag(String name) {
    return flags.getOrDefault("--" + name, "");
  }

  void overrideCluster(ObjectNode cluster) {
    set(cluster, "server", "tls-server-name");
    set(cluster, "tls-server-name");
    setFile(cluster, "certificate-authority");
    if (!flag("certificate-authority").isEmpty()) {
      cluster.remove("insecure-skip-tls-verify");
    }
    set(cluster, "insecure-skip-tls-verify");
  }

  void overrideUser(ObjectNode user) {
    if (flag("server").startsWith("http:")) {
      user.removeAll(); // never send stored credentials to a plain HTTP --server
    }
    set(user, "token", "tokenFile", "username", "password");
    setFile(user, "client-certificate");
    setFile(user, "client-key");
    set(user, "as");
    set(user, "as-uid");
    if (!groups.isEmpty()) {
      groups.forEach(user.putArray("as-groups")::add);
    }
  }

  private void set(ObjectNode entry, String name, String... superseded) {
    if (!flag(name).isEmpty()) {
      entry.put(name, flag(name)).remove(List.of(superseded));
    }
  }

  private void setFile(ObjectNode entry, String name) {
    if (!flag(name).isEmpty()) {
      entry.put(name, Path.of(flag(name)).toAbsolutePath().toString()).remove(name + "-data");
    }
  }

  @Override
  public String toString() {
    return "Target" + flags.keySet(); // names only: the values may include a token
  }
}
