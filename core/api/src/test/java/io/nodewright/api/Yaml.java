package io.nodewright.api;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// Parses YAML fixtures with the fabric8 client's serializer.
public final class Yaml {

  private static final KubernetesSerialization CLIENT = new KubernetesSerialization();

  private Yaml() {}

  public static <T> T read(Class<T> type, String yaml) {
    // Without the document marker, text that starts with a brace would be parsed as JSON.
    return CLIENT.unmarshal("---\n" + yaml, type);
  }

  /// Reads an object from a test resource.
  public static <T> T readFile(Class<T> type, String name) {
    return read(type, file(name));
  }

  /// Serializes the object as the client would send it to the API server.
  public static String json(Object object) {
    return CLIENT.asJson(object);
  }

  private static String file(String name) {
    try (InputStream file = Yaml.class.getResourceAsStream("/" + name)) {
      if (file == null) {
        throw new IllegalArgumentException(name + " is not on the class path");
      }
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
