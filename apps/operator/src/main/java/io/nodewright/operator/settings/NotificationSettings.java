package io.nodewright.operator.settings;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Where notifications are sent.
///
/// @param receivers the format of each receiver, keyed by the name of its Secret
/// @param directory has a subdirectory with the files of each Secret
/// @param cluster names the cluster in notifications; may be empty
public record NotificationSettings(
    SortedMap<String, Format> receivers, Path directory, String cluster) {
  private static final int MAX_RECEIVERS = 8;
  private static final Pattern RECEIVER = Pattern.compile("([^=]+)=(cloudevents|slack)");

  /// The request body that a receiver expects.
  public enum Format {
    CLOUDEVENTS,
    SLACK
  }

  public NotificationSettings {
    receivers = Collections.unmodifiableSortedMap(new TreeMap<>(receivers));
  }

  static NotificationSettings read(EnvironmentReader from) {
    return new NotificationSettings(
        // A URL that was given in place of a Secret's name must not reach the log.
        from.read(
            "NOTIFICATIONS",
            "",
            NotificationSettings::parseReceivers,
            text -> text.contains("/") ? "[redacted]" : text),
        from.read("NOTIFICATIONS_DIR", "/var/run/secrets/notifications", Path::of),
        from.read("NOTIFICATIONS_CLUSTER_NAME", "", SettingParsers::objectNameOrNone));
  }

  private static SortedMap<String, Format> parseReceivers(String text)
      throws InvalidValueException {
    SortedMap<String, Format> receivers = new TreeMap<>();
    for (String item : text.isEmpty() ? new String[0] : text.split(",", -1)) {
      Matcher receiver = RECEIVER.matcher(item.strip());
      if (!receiver.matches()) {
        throw new InvalidValueException(
            "not a list of receivers", "SECRET=cloudevents or SECRET=slack, separated by commas");
      }
      String secret = SettingParsers.objectName(receiver.group(1));
      if (receivers.put(secret, Format.valueOf(receiver.group(2).toUpperCase(Locale.ROOT)))
          != null) {
        throw new InvalidValueException(
            "invalid: " + secret + " appears twice", "each Secret once");
      }
    }
    if (receivers.size() > MAX_RECEIVERS) {
      throw new InvalidValueException("too long", "at most " + MAX_RECEIVERS + " receivers");
    }
    return receivers;
  }
}
