package io.nodewright.operator.notifications;

import io.nodewright.operator.settings.NotificationSettings;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// A notification as the body of a request.
record Payload(String contentType, String body) {
  private static final String ZERO_WIDTH_SPACE = Character.toString(0x200B);

  static Payload of(Notification notification, NotificationSettings.Format format, String cluster) {
    return switch (format) {
      case CLOUDEVENTS ->
          new Payload(
              "application/cloudevents+json; charset=utf-8", cloudEvent(notification, cluster));
      case SLACK -> new Payload("application/json; charset=utf-8", slack(notification, cluster));
    };
  }

  private static String cloudEvent(Notification notification, String cluster) {
    Notification.Content content = notification.content();
    ObjectNode event =
        JsonMapper.shared()
            .createObjectNode()
            .put("specversion", "1.0")
            .put("id", notification.id())
            .put("source", cluster.isEmpty() ? "/nodewright" : "/nodewright/" + cluster)
            .put("type", "io.nodewright.rollout." + content.type().word())
            .put("subject", notification.nodeWright())
            .put("time", notification.time().toString())
            .put("datacontenttype", "application/json");
    event
        .putObject("data")
        .put("revision", notification.revision())
        .put("reason", content.reason())
        .put("cause", content.cause())
        .put("remedy", content.remedy());
    return event.toString();
  }

  /// Uses `text` instead of blocks, which most Slack-compatible servers ignore.
  private static String slack(Notification notification, String cluster) {
    Notification.Content content = notification.content();
    String text =
        "NodeWright `%s`%s: *%s* (revision %d, %s)\n```\n%s\n```"
            .formatted(
                notification.nodeWright(),
                cluster.isEmpty() ? "" : " in `" + cluster + "`",
                content.type().headline(),
                notification.revision(),
                notification.time(),
                literal(
                    content.cause()
                        + (content.remedy().isEmpty() ? "" : "\nNext: " + content.remedy())));
    return JsonMapper.shared()
        .createObjectNode()
        .put("text", text)
        .put("unfurl_links", false)
        .put("unfurl_media", false)
        .toString();
  }

  /// Keeps text from ending its code block, disguising a link or mentioning anyone. Slack has no
  /// escape for a backtick, and other servers take a bare `@channel` as a mention.
  private static String literal(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace('`', '\'')
        .replaceAll("@(?!sha256:)", "@" + ZERO_WIDTH_SPACE);
  }
}
