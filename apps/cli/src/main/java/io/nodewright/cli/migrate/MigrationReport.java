package io.nodewright.cli.migrate;

import io.nodewright.api.Keys;
import io.nodewright.api.legacy.LegacyKind;
import io.nodewright.cli.console.Console;
import io.nodewright.cli.console.Table;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// The result of `migrate --check`. The component names are those of the JSON output.
///
/// @param blockers problems that must be resolved before the migration can finish
/// @param warnings behavior changes, and anything that delays the migration on individual nodes
public record MigrationReport(List<Row> objects, List<String> blockers, List<String> warnings) {

  /// One legacy object, or a NodeWright whose Skyhook was deleted before its state was pruned.
  ///
  /// @param status a Skyhook's `status.status`, or `deleted`
  /// @param phase `NotMirrored`, `Mirrored`, `Adopted` or `Pruned`
  /// @param legacyNodes nodes that have the Skyhook's package state
  /// @param adoptedNodes legacy nodes that also have the NodeWright's package state
  /// @param adoptedAt the start of the rollback window; empty before adoption
  public record Row(
      String kind,
      String name,
      String status,
      String phase,
      int legacyNodes,
      int adoptedNodes,
      String adoptedAt) {}

  static final String NOT_MIRRORED = "NotMirrored";
  static final String MIRRORED = "Mirrored";
  static final String DELETED = "deleted";

  public boolean ready() {
    return blockers.isEmpty();
  }

  public JsonNode document() {
    ObjectNode report = JsonMapper.shared().valueToTree(this);
    return report.put("ready", ready());
  }

  public void print(Console console) {
    Table table =
        new Table(List.of("KIND", "NAME", "STATUS", "PHASE", "NODES ADOPTED", "ADOPTED AT"));
    for (Row row : objects) {
      String nodes = row.legacyNodes() == 0 ? "" : row.adoptedNodes() + "/" + row.legacyNodes();
      table.add(
          Stream.of(row.kind(), row.name(), row.status(), row.phase(), nodes, row.adoptedAt())
              .map(cell -> cell.isEmpty() ? "-" : cell)
              .toList());
    }
    if (!table.isEmpty()) {
      table.print(console);
      console.result("");
    }
    console.result(summary());
    blockers.forEach(each -> console.result("  " + each));
    warnings.forEach(console::warning);
  }

  private String summary() {
    if (!ready()) {
      return "The migration is blocked:";
    }
    if (objects.isEmpty()) {
      return "Nothing to migrate: the cluster has no %s objects.".formatted(Keys.LEGACY_GROUP);
    }
    if (objects.stream().allMatch(row -> row.phase().equals(NOT_MIRRORED))) {
      return "Ready to migrate. Next: upgrade the operator, with legacy.enabled=true.";
    }
    if (objects.stream().anyMatch(MigrationReport::pending)) {
      return "The migration is in progress.";
    }
    return objects.stream().allMatch(row -> row.status().equals(DELETED))
        ? "Migrated. The legacy node state is pruned when the rollback window ends."
        : "Migrated. Next: convert your manifests with \"migrate -f\", then delete the legacy objects.";
  }

  private static boolean pending(Row row) {
    return row.phase().equals(NOT_MIRRORED)
        || (row.phase().equals(MIRRORED) && row.kind().equals(LegacyKind.SKYHOOK.kind()));
  }
}
