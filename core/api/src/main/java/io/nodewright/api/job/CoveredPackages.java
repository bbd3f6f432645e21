package io.nodewright.api.job;

import io.nodewright.engine.lifecycle.PackageRef;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Encodes the `covers` annotation of an interrupt Job. One interrupt can run for several packages;
/// the winner is the package whose interrupt was chosen.
public final class CoveredPackages {

  private static final JsonMapper JSON = new JsonMapper();
  private static final TypeReference<List<String>> NAMES = new TypeReference<>() {};

  private CoveredPackages() {}

  /// Parses the annotation. If it is absent or malformed, the interrupt covers only `winner`.
  public static SortedSet<PackageRef> parse(@Nullable String text, PackageRef winner) {
    SortedSet<PackageRef> covered = new TreeSet<>();
    covered.add(winner);
    if (text != null) {
      try {
        JSON.readValue(text, NAMES).forEach(name -> covered.add(PackageRef.parse(name)));
      } catch (JacksonException | IllegalArgumentException e) {
        return new TreeSet<>(List.of(winner));
      }
    }
    return covered;
  }

  /// The annotation's value: `winner` first, then the other packages in sorted order.
  public static String json(PackageRef winner, Collection<PackageRef> covered) {
    List<String> names = new ArrayList<>(List.of(winner.key()));
    covered.stream()
        .filter(each -> !each.equals(winner))
        .sorted()
        .forEach(each -> names.add(each.key()));
    return JSON.writeValueAsString(names);
  }
}
