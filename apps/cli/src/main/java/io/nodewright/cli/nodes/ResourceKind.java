package io.nodewright.cli.nodes;

import io.nodewright.cli.console.Failure;
import java.util.regex.Pattern;

/// The `KIND/NAME` form that kubectl accepts and that `-o name` prints.
public enum ResourceKind {
  NODE("no|nodes?"),
  NODEWRIGHT("(nw|nodewrights?)(\\.[a-z0-9.]+)?");

  private final Pattern prefix;

  ResourceKind(String spellings) {
    this.prefix = Pattern.compile("(?i)^(" + spellings + ")/(?=.)");
  }

  /// Whether `argument` names this kind explicitly.
  public boolean prefixes(String argument) {
    return prefix.matcher(argument).find();
  }

  /// `argument` without this kind's prefix.
  public String strip(String argument) {
    return prefix.matcher(argument).replaceFirst("");
  }

  /// `argument` without the prefix of either kind.
  public static String stripAny(String argument) {
    return NODE.strip(NODEWRIGHT.strip(argument));
  }

  /// The error for an argument that names neither a node nor a NodeWright.
  public static Failure notFound(String argument) {
    return new Failure(
        argument.contains("/")
            ? argument + " not found"
            : "no nodewright or node is named \"" + argument + "\"");
  }
}
