package io.nodewright.cli.plan;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.nodewright.cli.console.Failure;
import java.util.Objects;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;

/// Finds unknown fields and wrong types when a server-side dry run is not permitted. The API types
/// ignore unknown fields, so a mistyped `nodeSelectors` would otherwise select every node.
final class StrictJson {
  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .annotationIntrospector(new StrictIntrospector())
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .build();

  private StrictJson() {}

  static void check(JsonNode object, Class<?> type) {
    try {
      MAPPER.treeToValue(object, type);
    } catch (JacksonException e) {
      String path =
          e.getPath().stream()
              .map(
                  step -> Objects.toString(step.getPropertyName(), String.valueOf(step.getIndex())))
              .collect(Collectors.joining("."));
      throw new Failure(
          e instanceof UnrecognizedPropertyException
              ? "unknown field \"%s\"".formatted(path)
              : path + ": the value has the wrong type or is out of range");
    }
  }

  private static final class StrictIntrospector extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1L;

    @Override
    public JsonIgnoreProperties.Value findPropertyIgnoralByName(
        MapperConfig<?> config, Annotated member) {
      return JsonIgnoreProperties.Value.empty();
    }

    /// Disables the catch-all setter with which fabric8's types would accept unknown fields.
    @Override
    public Boolean hasAnySetter(MapperConfig<?> config, Annotated member) {
      return false;
    }
  }
}
