package io.nodewright.packages.compare;

/// One difference between two versions of a package.
///
/// @param sign `+` added, `-` removed, `~` changed
/// @param subject `version`, `name`, `key`, `step` or `file`
/// @param what identifies the item, such as a file's path
/// @param detail how it changed; may be empty
public record Difference(String sign, String subject, String what, String detail) {

  public String line() {
    return (sign + " " + subject + " " + what + (detail.isEmpty() ? "" : ": " + detail));
  }
}
