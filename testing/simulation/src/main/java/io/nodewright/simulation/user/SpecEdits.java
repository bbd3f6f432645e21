package io.nodewright.simulation.user;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.nodewright.api.internal.NullDefaults;
import io.nodewright.api.v1alpha1.DeploymentPolicy;
import io.nodewright.api.v1alpha1.InterruptionBudget;
import io.nodewright.api.v1alpha1.NodeWright;
import io.nodewright.api.v1alpha1.NodeWrightSpec;
import io.nodewright.api.v1alpha1.PackageDefinition;
import io.nodewright.api.v1alpha1.UninstallSettings;
import io.nodewright.simulation.scenario.NodeWrightSpecs;
import io.nodewright.simulation.scenario.PackageDraft;
import io.nodewright.simulation.scenario.Scenario;
import io.nodewright.simulation.scenario.UserAction;
import io.nodewright.simulation.server.ApiClient;
import io.nodewright.simulation.server.DeleteRequest;
import io.nodewright.simulation.server.Kind;
import io.nodewright.simulation.server.ObjectPart;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

final class SpecEdits {

  private final Scenario scenario;
  private final ApiClient client;

  SpecEdits(Scenario scenario, ApiClient client) {
    this.scenario = scenario;
    this.client = client;
  }

  void createAll() {
    scenario.policies().forEach(each -> createPolicy(each.getMetadata().getName()));
    scenario.nodeWrights().forEach(each -> create(each.getMetadata().getName()));
  }

  void changeVersion(UserAction.ChangeVersion edit) {
    changeVersion(edit.nodeWright(), edit.name(), edit.version(), draft -> draft);
  }

  /// Changes the version and the interrupt. A package with `uninstall.apply` keeps its interrupt,
  /// because the invariants use it to check that the uninstall took effect.
  void upgradeWithInterrupt(UserAction.UpgradeWithInterrupt edit) {
    changeVersion(
        edit.nodeWright(),
        edit.name(),
        edit.version(),
        draft -> uninstalled(draft) ? draft : draft.interrupt(edit.interrupt()));
  }

  private static boolean uninstalled(PackageDraft draft) {
    UninstallSettings uninstall = draft.definition().uninstall();
    return uninstall != null && Boolean.TRUE.equals(uninstall.apply());
  }

  private void changeVersion(
      String nodeWright, String name, String version, UnaryOperator<PackageDraft> also) {
    packages(
        nodeWright,
        packages -> {
          packages.computeIfPresent(
              name, (_, of) -> also.apply(PackageDraft.of(of).version(version)).definition());
          packages.replaceAll(
              (_, of) ->
                  PackageDraft.of(of)
                      .dependsOn(
                          edges -> {
                            edges.replace(name, version);
                            return edges;
                          })
                      .definition());
          return packages;
        });
  }

  void addNew(UserAction.AddNewPackage edit) {
    PackageDraft draft =
        PackageDraft.of("1.0.0", "example.com/" + edit.name()).uninstall(true, false);
    packages(
        edit.nodeWright(),
        packages -> {
          packages.putIfAbsent(
              edit.name(),
              (edit.interrupt().isEmpty() ? draft : draft.interrupt(edit.interrupt()))
                  .definition());
          return packages;
        });
  }

  void changeEnv(UserAction.ChangeEnv edit) {
    change(edit.nodeWright(), edit.name(), draft -> draft.env(edit.value()));
  }

  void changeImage(UserAction.ChangeImage edit) {
    change(edit.nodeWright(), edit.name(), draft -> draft.image(edit.image()));
  }

  void changeAgentImage(UserAction.ChangeAgentImage edit) {
    change(edit.nodeWright(), edit.name(), draft -> draft.agentImage(edit.image()));
  }

  void remove(UserAction.RemovePackage edit) {
    packages(
        edit.nodeWright(),
        packages -> {
          packages.remove(edit.name());
          packages.replaceAll(
              (_, of) ->
                  PackageDraft.of(of)
                      .dependsOn(
                          edges -> {
                            edges.remove(edit.name());
                            return edges;
                          })
                      .definition());
          return packages;
        });
  }

  /// Restores the package's initial definition, but without dependencies, whose versions may have
  /// changed.
  void add(UserAction.AddPackage edit) {
    PackageDefinition first = initialPackages(edit.nodeWright()).get(edit.name());
    if (first == null) {
      return;
    }
    packages(
        edit.nodeWright(),
        packages -> {
          packages.putIfAbsent(
              edit.name(),
              PackageDraft.of(first)
                  .dependsOn(
                      edges -> {
                        edges.clear();
                        return edges;
                      })
                  .definition());
          return packages;
        });
  }

  /// Sets or clears `uninstall.apply`, unless the package's uninstall is not enabled.
  void askUninstall(UserAction.SetUninstall edit) {
    packages(
        edit.nodeWright(),
        packages -> {
          packages.computeIfPresent(
              edit.name(),
              (_, of) -> {
                UninstallSettings uninstall = of.uninstall();
                return uninstall != null && NullDefaults.flag(uninstall.enabled(), false)
                    ? PackageDraft.of(of).uninstall(true, edit.apply()).definition()
                    : of;
              });
          return packages;
        });
  }

  void delete(String nodeWright) {
    client.delete(Kind.NODEWRIGHT, nodeWright, DeleteRequest.PLAIN);
  }

  void create(String nodeWright) {
    for (NodeWright first : scenario.nodeWrights()) {
      if (first.getMetadata().getName().equals(nodeWright)) {
        NodeWright created = new NodeWright();
        created.setMetadata(new ObjectMetaBuilder().withName(nodeWright).build());
        created.setSpec(first.getSpec());
        client.create(Kind.NODEWRIGHT, created);
      }
    }
  }

  void deletePolicy(String name) {
    client.delete(Kind.DEPLOYMENT_POLICY, name, DeleteRequest.PLAIN);
  }

  void createPolicy(String name) {
    for (DeploymentPolicy first : scenario.policies()) {
      if (first.getMetadata().getName().equals(name)) {
        DeploymentPolicy created = new DeploymentPolicy();
        created.setMetadata(new ObjectMetaBuilder().withName(name).build());
        created.setSpec(first.getSpec());
        client.create(Kind.DEPLOYMENT_POLICY, created);
      }
    }
  }

  void setPolicy(UserAction.SetPolicy edit) {
    client.edit(
        Kind.DEPLOYMENT_POLICY,
        edit.policy(),
        ObjectPart.OBJECT,
        stored -> {
          stored.setSpec(edit.spec());
          return stored;
        });
  }

  void followPolicy(UserAction.SwitchPolicyOrBudget edit) {
    spec(
        edit.nodeWright(),
        from ->
            NodeWrightSpecs.withRollout(
                from,
                edit.budget() == 0 ? null : new InterruptionBudget(null, edit.budget()),
                edit.policy(),
                from.deploymentPolicyOptions()));
  }

  void setScheduling(UserAction.SetScheduling edit) {
    spec(edit.nodeWright(), from -> NodeWrightSpecs.withScheduling(from, edit.scheduling()));
  }

  void selectAllNodes(String nodeWright) {
    spec(nodeWright, from -> from.toBuilder().nodeSelectors(null).build());
  }

  void deselect(UserAction.Deselect edit) {
    spec(
        edit.nodeWright(),
        from -> {
          LabelSelectorBuilder selector =
              new LabelSelectorBuilder(
                      Objects.requireNonNullElseGet(from.nodeSelectors(), LabelSelector::new))
                  .withMatchExpressions(List.of());
          if (edit.on()) {
            selector.addToMatchExpressions(
                new LabelSelectorRequirement(
                    "kubernetes.io/hostname", "NotIn", List.of(edit.node())));
          }
          return from.toBuilder().nodeSelectors(selector.build()).build();
        });
  }

  void setOrder(UserAction.SetPriorityAndSequencing edit) {
    spec(
        edit.nodeWright(),
        from -> NodeWrightSpecs.withOrder(from, edit.priority(), edit.sequencing()));
  }

  void setRuntimeRequired(UserAction.SetRuntimeRequired edit) {
    spec(
        edit.nodeWright(),
        from ->
            NodeWrightSpecs.withRuntimeRequired(
                from,
                from.additionalTolerations(),
                edit.required(),
                edit.autoTaint(),
                edit.cordonAfter()));
  }

  /// Re-creates deleted policies, and cancels the uninstall of packages that others depend on.
  /// Otherwise the operator would correctly wait forever for the missing policy or dependency.
  void recover() {
    for (NodeWright each : client.list(Kind.NODEWRIGHT)) {
      Map<String, PackageDefinition> packages = NullDefaults.map(each.getSpec().packages());
      packages.values().stream()
          .flatMap(of -> NullDefaults.map(of.dependsOn()).keySet().stream())
          .distinct()
          .filter(name -> asksUninstall(packages.get(name)))
          .forEach(
              name ->
                  askUninstall(
                      new UserAction.SetUninstall(each.getMetadata().getName(), name, false)));
    }
    for (DeploymentPolicy first : scenario.policies()) {
      if (client.get(Kind.DEPLOYMENT_POLICY, first.getMetadata().getName()).isEmpty()) {
        createPolicy(first.getMetadata().getName());
      }
    }
  }

  private static boolean asksUninstall(@Nullable PackageDefinition of) {
    return of != null
        && of.uninstall() != null
        && NullDefaults.flag(of.uninstall().enabled(), false)
        && NullDefaults.flag(of.uninstall().apply(), false);
  }

  private Map<String, PackageDefinition> initialPackages(String nodeWright) {
    for (NodeWright first : scenario.nodeWrights()) {
      if (first.getMetadata().getName().equals(nodeWright)) {
        return NullDefaults.map(first.getSpec().packages());
      }
    }
    return Map.of();
  }

  void change(String nodeWright, String name, UnaryOperator<PackageDraft> change) {
    packages(
        nodeWright,
        packages -> {
          packages.computeIfPresent(
              name, (_, of) -> change.apply(PackageDraft.of(of)).definition());
          return packages;
        });
  }

  private void packages(String nodeWright, UnaryOperator<Map<String, PackageDefinition>> change) {
    spec(nodeWright, from -> NodeWrightSpecs.withPackages(from, change));
  }

  private void spec(String nodeWright, UnaryOperator<NodeWrightSpec> change) {
    client.edit(
        Kind.NODEWRIGHT,
        nodeWright,
        ObjectPart.OBJECT,
        stored -> {
          stored.setSpec(change.apply(stored.getSpec()));
          return stored;
        });
  }
}
