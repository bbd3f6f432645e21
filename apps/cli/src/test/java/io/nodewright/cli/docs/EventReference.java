package io.nodewright.cli.docs;

import io.nodewright.engine.action.EventType;
import java.util.regex.Pattern;

final class EventReference {

  private static final String SOURCE =
      "core/engine/src/main/java/io/nodewright/engine/action/EventType.java";

  private EventReference() {}

  static String render() {
    Markdown page = new Markdown("Events", "EventType.java");
    page.block(
        """
        Events are recorded in the `default` namespace; `kubectl nodewright events` lists them. This manual refers to an event
        by its action, except where several share one. A repeating warning is recorded every ten minutes.

        After a burst of 25 similar Normal events, one in ten seconds is recorded, and the rest are summarized on the NodeWright
        every 30 s. Warnings are never summarized. They are retried while the API server is unavailable, and logged if it
        rejects them.
        """);
    String source = MarkdownPage.read(MarkdownPage.ROOT.resolve(SOURCE));
    page.table("Reason", "Action", "Type", "Recorded on", "When");
    for (EventType type : EventType.values()) {
      String comment =
          Pattern.compile("/// (.*)\\n +" + type + "\\(")
              .matcher(source)
              .results()
              .findFirst()
              .orElseThrow(() -> new AssertionError(type + " needs a one-line comment"))
              .group(1);
      page.row(
          Markdown.code(type.reason()),
          Markdown.code(type.action()),
          type.warning() ? "Warning" : "Normal",
          objects(type),
          comment);
    }
    return page.toString();
  }

  private static String objects(EventType type) {
    return switch (type.on()) {
      case NODE -> "Node";
      case NODEWRIGHT -> "NodeWright";
      case BOTH -> "Node, NodeWright";
      case POLICY -> "MaintenancePolicy";
      case LEGACY -> "Skyhook or its DeploymentPolicy";
    };
  }
}
