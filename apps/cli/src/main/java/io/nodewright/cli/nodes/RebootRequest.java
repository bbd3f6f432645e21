package io.nodewright.cli.nodes;

import io.nodewright.api.Keys;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.console.JsonYamlPrinter;
import io.nodewright.engine.rollout.Taint;
import io.nodewright.engine.snapshot.NodeView;
import io.nodewright.engine.snapshot.NodeWrightView;
import io.nodewright.library.Catalog;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Builds the NodeWright that reboots some nodes once. It names their current boot IDs, so a node
/// that has rebooted or been replaced since is left alone, also if the NodeWright is restored
/// later.
public final class RebootRequest {
  private static final String PREFIX = "reboot-request-";
  private static final String HOSTNAME = "kubernetes.io/hostname";
  private static final String NEEDS_INTERRUPT =
      """
      if grep -qxFf /proc/sys/kernel/random/boot_id "$SKYHOOK_DIR/configmaps/boot-ids"; then
        echo 'a reboot was requested'
        echo interrupt
      else
        echo live
      fi
      """;

  /// A request's own files are in use until its last Job has ended.
  private static final String REMOVE_OLD_REQUESTS =
      """
      find "${SKYHOOK_ROOT_DIR%/*}" "${SKYHOOK_LOG_DIR%/*}" /var/lib/nodewright/script -maxdepth 1 -mtime +7 \\
        -regextype posix-extended -regex '.*/reboot-request-[0-9a-f]{8}(_reboot)?' \\
        ! -name "${SKYHOOK_ROOT_DIR##*/}*" -exec rm -rf {} + || true
      """;

  private RebootRequest() {}

  /// The NodeWright. The same request has the same name, until one of its nodes has rebooted.
  ///
  /// @throws Failure if the operator could not reboot one of the nodes
  public static ObjectNode of(List<NodeView> nodes, int maxUnavailable) {
    nodes.forEach(RebootRequest::requireUsable);
    String bootIds =
        nodes.stream().map(node -> node.bootId() + "\n").sorted().collect(Collectors.joining());
    ObjectNode json =
        JsonYamlPrinter.object().put("apiVersion", Keys.GROUP_VERSION).put("kind", "NodeWright");
    json.putObject("metadata")
        .put("name", PREFIX + "%08x".formatted(bootIds.hashCode()))
        .putObject("labels")
        .put(Keys.REBOOT_REQUEST, Keys.TRUE);
    ObjectNode spec = json.putObject("spec");
    ArrayNode names =
        spec.putObject("nodeSelectors")
            .putArray("matchExpressions")
            .addObject()
            .put("key", HOSTNAME)
            .put("operator", "In")
            .putArray("values");
    nodes.forEach(node -> names.add(node.labels().get(HOSTNAME)));
    spec.putObject("interruptionBudget").put("count", maxUnavailable);
    spec.putObject("rollout").put("onFailure", "Stop");
    // The taints of a node that is down stay untolerated, so that it is not drained in vain.
    nodes.stream()
        .flatMap(node -> node.taints().stream())
        .map(Taint::key)
        .filter(key -> !key.matches("node[.]kubernetes[.]io/(not-ready|unreachable|unschedulable)"))
        .distinct()
        .forEach(
            key ->
                spec.withArrayProperty("additionalTolerations")
                    .addObject()
                    .put("key", key)
                    .put("operator", "Exists"));
    ObjectNode reboot =
        spec.putObject("packages")
            .putObject("reboot")
            .put("image", Catalog.REGISTRY + "script")
            .put("version", "1.1.0");
    reboot.putObject("interrupt").put("type", "reboot").put("when", "Required");
    reboot
        .putObject("configMap")
        .put("boot-ids", bootIds)
        .put("needs_interrupt.sh", NEEDS_INTERRUPT)
        .put("config.sh", REMOVE_OLD_REQUESTS);
    return json;
  }

  /// How many nodes a stored request is for.
  public static long size(NodeWrightView request) {
    return request.spec().packages().values().stream()
        .flatMap(spec -> spec.configMap().getOrDefault("boot-ids", "").lines())
        .count();
  }

  private static void requireUsable(NodeView node) {
    String subject = "cannot reboot node " + node.name() + ": ";
    if (node.ignored()) {
      throw new Failure(
          subject + "it is ignored; run kubectl nodewright node unignore " + node.name());
    }
    if (!node.linux()) {
      throw new Failure(subject + "it does not run Linux");
    }
    if (node.bootId().isEmpty() || !node.labels().containsKey(HOSTNAME)) {
      throw new Failure(
          subject + "it has no boot ID, or no label " + HOSTNAME + "; check its kubelet");
    }
  }
}
