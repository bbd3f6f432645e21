package io.nodewright.api.admission;

import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.PackageDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A package is named by its key in `spec.packages`. The key must be usable in object names, and
/// the `name` field must not be set.
final class PackageNameRules {

  private static final String LEGAL = "^[a-z][-a-z0-9]{0,41}[a-z]$";
  private static final Pattern LEGAL_NAME = Pattern.compile(LEGAL);

  private PackageNameRules() {}

  static List<Violation> notRepeated(NodeWrightWrite write) {
    List<Violation> found = new ArrayList<>();
    write
        .packages()
        .forEach(
            (key, each) -> {
              String name = NullDefaults.text(each.name());
              boolean left =
                  name.equals(key)
                      && (write.mirrored() || hasThatName(write.storedPackages().get(key), key));
              if (!name.isEmpty() && !left) {
                found.add(
                    new Violation(
                        "V7",
                        "spec.packages." + key + ".name",
                        "Do not explicitly set the name in the package's definition: \"%s\" is its key; remove the name"
                            .formatted(key)));
              }
            });
    return found;
  }

  static List<Violation> legal(NodeWrightWrite write) {
    return write.packages().keySet().stream()
        .filter(key -> !LEGAL_NAME.matcher(key).matches())
        .map(
            key ->
                new Violation(
                    "V8",
                    "spec.packages." + key,
                    "package name [%s] is not valid. must match [%s]: use 2 to 43 lowercase letters, digits and hyphens, with a letter at each end"
                        .formatted(key, LEGAL)))
        .toList();
  }

  private static boolean hasThatName(@Nullable PackageDefinition stored, String key) {
    return stored != null && key.equals(stored.name());
  }
}
