package io.nodewright.cli.plan;

import io.nodewright.api.Keys;
import io.nodewright.cli.console.Failure;
import io.nodewright.cli.migrate.ManifestFile;
import io.nodewright.cli.migrate.ManifestObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/// The change to preview.
///
/// @param objects to apply, policies first
/// @param deletions names of the NodeWrights to delete
/// @param skipped objects in the files that belong to other API groups
/// @param kustomizeCommands for each kustomization that was skipped, the command that includes it
public record PlanInput(
    List<ManifestObject> objects,
    SortedSet<String> deletions,
    List<ManifestObject> skipped,
    List<String> kustomizeCommands) {

  /// Reads files, directories and stdin.
  ///
  /// @throws Failure if they are malformed, contradict each other or contain nothing to plan
  public static PlanInput read(List<String> files, List<String> deletions) {
    List<ManifestObject> objects = new ArrayList<>();
    List<ManifestObject> skipped = new ArrayList<>();
    List<ManifestFile> all =
        files.stream().flatMap(name -> ManifestFile.read(name).stream()).distinct().toList();
    List<Kustomization> kustomizations =
        all.stream().flatMap(file -> Kustomization.of(file).stream()).toList();
    List<String> commands = kustomizations.stream().map(Kustomization::command).toList();
    for (ManifestFile file : all) {
      if (kustomizations.stream().anyMatch(each -> each.owns(file))) {
        continue;
      }
      for (ManifestObject object : ManifestObject.parse(file)) {
        if (relevant(object)) {
          objects.add(object);
        } else {
          skipped.add(object);
        }
      }
    }
    if (objects.isEmpty() && !files.isEmpty()) {
      throw new Failure(
          "the input has nothing to plan; "
              + (commands.isEmpty()
                  ? "expected " + PlanInputKind.expected()
                  : "to build its kustomization, run: " + commands.getFirst()));
    }
    requireUniqueNames(objects, deletions);
    objects.sort(Comparator.comparing(PlanInputKind::of));
    return new PlanInput(objects, new TreeSet<>(deletions), skipped, commands);
  }

  SortedSet<String> skippedKinds() {
    return new TreeSet<>(skipped.stream().map(ManifestObject::kind).toList());
  }

  /// Whether to plan the object. Matches our kinds in other API groups, so that a mistyped
  /// `apiVersion` is reported instead of skipped.
  static boolean relevant(ManifestObject object) {
    return object.apiVersion().startsWith(Keys.PREFIX)
        || object.apiVersion().startsWith(Keys.LEGACY_PREFIX)
        || object.kind().matches("NodeWright|Skyhook")
        || (object.kind().matches("(Deployment|Maintenance)Policy")
            && resemblesOurGroup(object.apiVersion()));
  }

  /// Other projects have kinds with the names of our policies.
  private static boolean resemblesOurGroup(String apiVersion) {
    return apiVersion.matches("(?i)[^/]*|.*(nodewright|skyhook|nvidia).*");
  }

  private static void requireUniqueNames(List<ManifestObject> objects, List<String> deletions) {
    Map<String, String> sources = new HashMap<>();
    deletions.forEach(
        name -> sources.put(PlanInputKind.NODEWRIGHT.kind() + " " + name, "--delete"));
    for (ManifestObject object : objects) {
      if (object.name().isEmpty()) {
        throw new Failure(object.source() + ": metadata.name is required and must be a string");
      }
      String id = PlanInputKind.of(object).kind() + " " + object.name();
      String other = sources.put(id, object.source());
      if (other != null) {
        throw new Failure(
            "%s: %s also appears in %s; keep one".formatted(object.source(), id, other));
      }
    }
  }
}
