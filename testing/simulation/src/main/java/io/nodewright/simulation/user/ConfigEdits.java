package io.nodewright.simulation.user;

import io.nodewright.api.v1alpha1.PackageDefinition;
import io.nodewright.simulation.node.Host.PackageInstallKey;
import io.nodewright.simulation.scenario.PackageDraft;
import io.nodewright.simulation.scenario.UserAction;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/// Edits a package's `configMap`, and reverts those edits.
final class ConfigEdits {

  private final SpecEdits specs;
  private final Map<PackageInstallKey, PackageDefinition> beforeLastEdit = new HashMap<>();

  ConfigEdits(SpecEdits specs) {
    this.specs = specs;
  }

  void change(UserAction.ChangeConfig edit) {
    edit(
        edit.nodeWright(),
        edit.name(),
        draft ->
            edit.text().isEmpty()
                ? draft.withoutConfigKey(edit.key())
                : draft.configKey(edit.key(), edit.text()));
  }

  void add(UserAction.AddConfigKey edit) {
    edit(
        edit.nodeWright(),
        edit.name(),
        draft ->
            draft.configKey(edit.key(), edit.text()).configInterrupt(edit.key(), edit.interrupt()));
  }

  void revert(UserAction.RevertConfig edit) {
    PackageDefinition before =
        beforeLastEdit.get(new PackageInstallKey(edit.nodeWright(), edit.name()));
    if (before != null) {
      edit(edit.nodeWright(), edit.name(), draft -> draft.configOf(before));
    }
  }

  private void edit(String nodeWright, String name, UnaryOperator<PackageDraft> change) {
    specs.change(
        nodeWright,
        name,
        draft -> {
          beforeLastEdit.put(new PackageInstallKey(nodeWright, name), draft.definition());
          return change.apply(draft);
        });
  }
}
