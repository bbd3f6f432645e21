package io.nodewright.agent.settings;

import io.nodewright.agent.report.AgentFailure;
import org.jspecify.annotations.Nullable;

/// The parsed `SKYHOOK_RESOURCE_ID`, which the operator sets to `<id>_<package>_<version>`. Only
/// `<package>` may contain `_`, so the value is split at its first and last `_`.
///
/// @param text the whole value
/// @param packageKey the package's key in the NodeWright's `spec.packages`; a single path component
/// @param version a single path component
public record ResourceId(String text, String packageKey, String version) {

  private static final String NAME = "SKYHOOK_RESOURCE_ID";

  /// Parses the variable's value.
  ///
  /// @param value null if the variable is not set
  /// @throws AgentFailure naming the invalid part
  public static ResourceId parse(@Nullable String value) throws AgentFailure {
    String text = value == null ? "" : value;
    int first = text.indexOf('_');
    int last = text.lastIndexOf('_');
    if (first <= 0 || last <= first + 1 || last == text.length() - 1) {
      throw AgentFailure.of(NAME + " \"" + text + "\" is not <id>_<package>_<version>");
    }
    ResourceId id = new ResourceId(text, text.substring(first + 1, last), text.substring(last + 1));
    id.requireComponent("package", id.packageKey);
    id.requireComponent("version", id.version);
    return id;
  }

  /// Requires the whole ID to be a single path component, because an interrupt uses it as the name
  /// of its marker directory.
  public void requireOneComponent() throws AgentFailure {
    requireComponent("the value", text);
  }

  /// Whether a name can be one component of a path: not empty, no `/`, neither `.` nor `..`.
  public static boolean isPathComponent(String name) {
    return !name.isEmpty()
        && name.indexOf('/') < 0
        && name.indexOf('\0') < 0
        && !name.equals(".")
        && !name.equals("..");
  }

  private void requireComponent(String what, String part) throws AgentFailure {
    if (!isPathComponent(part)) {
      throw AgentFailure.of(
          "%s \"%s\": %s \"%s\" is not a single path component".formatted(NAME, text, what, part));
    }
  }
}
