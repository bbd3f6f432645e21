package io.nodewright.agent.json;

/// Builds JSON pointers (RFC 6901). The empty string is the document root.
public final class JsonPointer {

  private JsonPointer() {}

  public static String field(String parent, String name) {
    return parent + "/" + name.replace("~", "~0").replace("/", "~1");
  }

  public static String item(String parent, int index) {
    return parent + "/" + index;
  }
}
