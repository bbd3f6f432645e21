package io.nodewright.cli.plan;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.nodewright.api.admission.TimeoutFields;
import io.nodewright.cli.console.Failure;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.type.LogicalType;

/// Finds unknown fields and wrong types when a server-side dry run is not permitted. The API types
/// ignore unknown fields, so a mistyped `nodeSelectors` would otherwise select every node.
final class StrictJson {
  static final String NEEDS_QUOTES =
      "must be a string, but YAML reads it as a number or a boolean; put it in quotes";

  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .annotationIntrospector(new StrictIntrospector())
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .withCoercionConfig(
              LogicalType.Textual,
              text ->
                  text.setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                      .setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                      .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
          .build();

  private StrictJson() {}

  static void check(JsonNode object, Class<?> type) {
    try {
      MAPPER.treeToValue(TimeoutFields.quoted(object), type);
    } catch (JacksonException e) {
      throw new Failure(
          e instanceof UnrecognizedPropertyException
              ? "unknown field \"%s\"".formatted(path(e))
              : path(e) + ": the value has the wrong type or is out of range");
    }
  }

  /// Finds a string that lacks its quotes, such as `version: 1.10`. Later checks would see only the
  /// number 1.1.
  static Optional<String> unquotedString(JsonNode object, Class<?> type) {
    try {
      MAPPER
          .readerFor(type)
          .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .readValue(TimeoutFields.quoted(object).toString());
      return Optional.empty();
    } catch (JacksonException e) {
      // Other errors are left to the API server, whose schema may be newer.
      return e instanceof InvalidFormatException format && format.getTargetType() == String.class
          ? Optional.of(path(e) + ": " + NEEDS_QUOTES)
          : Optional.empty();
    }
  }

  static String path(JacksonException e) {
    return e.getPath().stream()
        .map(step -> Objects.toString(step.getPropertyName(), String.valueOf(step.getIndex())))
        .collect(Collectors.joining("."));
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
