package io.nodewright.operator.admission;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

final class ObjectDecoder {

  private static final KubernetesSerialization CLIENT = new KubernetesSerialization();

  private ObjectDecoder() {}

  /// @throws DecodingException naming the field that cannot be deserialized
  static <T> T read(JsonNode object, Class<T> kind) throws DecodingException {
    try {
      T read = CLIENT.unmarshal(object.toString(), kind);
      if (read == null) {
        throw new DecodingException("the request contains no object");
      }
      return read;
    } catch (RuntimeException e) {
      throw new DecodingException(describe(e));
    }
  }

  private static String describe(RuntimeException failure) {
    for (@Nullable Throwable each = failure; each != null; each = each.getCause()) {
      if (each instanceof JacksonException json) {
        String path =
            json.getPath().stream()
                .map(
                    step ->
                        step.getPropertyName() == null
                            ? "[" + step.getIndex() + "]"
                            : "." + step.getPropertyName())
                .collect(Collectors.joining());
        return (path.startsWith(".") ? path.substring(1) : path) + ": " + json.getOriginalMessage();
      }
    }
    return String.valueOf(failure.getMessage());
  }

  static final class DecodingException extends Exception {
    private static final long serialVersionUID = 1L;

    DecodingException(String message) {
      super(message);
    }
  }
}
