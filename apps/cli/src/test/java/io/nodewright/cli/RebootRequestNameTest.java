package io.nodewright.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.nodewright.api.node.NodeViews;
import io.nodewright.cli.nodes.RebootRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class RebootRequestNameTest {
  /// With another name than in release 19182c89, a repeated command would make a second request.
  @Test
  void theNameNeverChanges() {
    Node node =
        new KubernetesSerialization()
            .unmarshal(
                """
        metadata: {name: a, labels: {kubernetes.io/hostname: a}}
        status: {nodeInfo: {bootID: first-boot}}
        """,
                Node.class);

    assertEquals(
        "reboot-request-809545fb",
        RebootRequest.of(List.of(new NodeViews().of(node)), 1).at("/metadata/name").stringValue());
  }
}
