package io.nodewright.cel;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Quantity;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The CEL types of a Node's JSON, derived by reflection from fabric8's Node class.
final class NodeCelTypes implements CelTypeProvider {
  private static final Map<Type, CelType> SCALARS =
      Map.of(
          String.class, SimpleType.STRING,
          Quantity.class, SimpleType.STRING,
          Boolean.class, SimpleType.BOOL,
          Integer.class, SimpleType.INT,
          Long.class, SimpleType.INT);

  private final CelType node;
  private final ImmutableSortedMap<String, CelType> objects;
  private final ImmutableSortedMap<String, String> fieldsByPath;

  NodeCelTypes() {
    ModelScanner scan = new ModelScanner();
    node = scan.typeOf(Node.class, "node");
    objects = ImmutableSortedMap.copyOf(scan.objects);
    fieldsByPath = ImmutableSortedMap.copyOf(scan.fieldsByPath);
  }

  CelType node() {
    return node;
  }

  /// The name of every field, keyed by its path, such as `node.spec.taints[].key`.
  ImmutableSortedMap<String, String> fieldsByPath() {
    return fieldsByPath;
  }

  @Override
  public ImmutableList<CelType> types() {
    return ImmutableList.copyOf(objects.values());
  }

  @Override
  public Optional<CelType> findType(String name) {
    return Optional.ofNullable(objects.get(name));
  }

  /// Derives CEL types from fabric8's model classes, recursively.
  private static final class ModelScanner {
    private final SortedMap<String, CelType> objects = new TreeMap<>();
    private final SortedMap<String, String> fieldsByPath = new TreeMap<>();

    private CelType typeOf(Type java, String path) {
      return switch (java) {
        case ParameterizedType list when list.getRawType().equals(List.class) ->
            ListType.create(typeOf(list.getActualTypeArguments()[0], path + "[]"));
        case ParameterizedType map when map.getRawType().equals(Map.class) ->
            MapType.create(SimpleType.STRING, typeOf(map.getActualTypeArguments()[1], path + "[]"));
        case Class<?> model when !SCALARS.containsKey(model) -> objectType(model, path);
        default -> SCALARS.getOrDefault(java, SimpleType.DYN);
      };
    }

    private CelType objectType(Class<?> model, String path) {
      SortedMap<String, CelType> fields = new TreeMap<>();
      for (Field field : model.getDeclaredFields()) {
        JsonProperty json = field.getAnnotation(JsonProperty.class);
        if (json != null) {
          fieldsByPath.put(path + "." + json.value(), json.value());
          fields.put(json.value(), typeOf(field.getGenericType(), path + "." + json.value()));
        }
      }
      if (fields.isEmpty()) {
        return SimpleType.DYN;
      }
      ImmutableSortedMap<String, CelType> types = ImmutableSortedMap.copyOf(fields);
      return objects.computeIfAbsent(
          model.getSimpleName(),
          name ->
              StructType.create(
                  name, types.keySet(), field -> Optional.ofNullable(types.get(field))));
    }
  }
}
