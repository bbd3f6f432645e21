package io.nodewright.api.crd;

import java.util.ArrayList;
import java.util.List;

/// Test cases for the validation that the API server performs from the CRD schemas alone: objects
/// that it must reject, and similar ones that it must accept.
public final class SchemaRules {

  private static final String SHA_OF_ZEROS = "sha256:" + "0".repeat(64);

  private final List<Row> rows = new ArrayList<>();

  private SchemaRules() {}

  /// One object to create, and the expected outcome.
  ///
  /// @param description a description of the object, for the test title
  /// @param manifest the object as YAML; its name is unique among the rows
  /// @param refusedAt the field that the rejection must name; empty if the object must be accepted
  public record Row(String description, String manifest, String refusedAt) {
    public boolean accepted() {
      return refusedAt.isEmpty();
    }

    @Override
    public String toString() {
      return description + (accepted() ? " is accepted" : " is rejected");
    }
  }

  public static List<Row> rows() {
    SchemaRules rules = new SchemaRules();
    rules.specRows();
    rules.packageRows();
    rules.listRows();
    rules.policyRows();
    rules.policyBoundRows();
    return List.copyOf(rules.rows);
  }

  private void specRows() {
    refused("priority: 0", "spec.priority");
    accepted("priority: 1");
    refused("sequencing: global", "spec.sequencing");
    accepted("sequencing: all");
    accepted("sequencing: node");
    refused("interruptionBudget: {percent: 101}", "spec.interruptionBudget.percent");
    refused("interruptionBudget: {percent: -1}", "spec.interruptionBudget.percent");
    refused("interruptionBudget: {count: -1}", "spec.interruptionBudget.count");
    accepted("interruptionBudget: {percent: 0}");
    accepted("interruptionBudget: {percent: 100}");
    accepted("interruptionBudget: {count: 0}");
    accepted("interruptionBudget: {percent: null, count: null}");
  }

  private void packageRows() {
    refused("packages: {pp: {version: 1.0.0}}", "spec.packages.pp.image");
    refused("packages: {pp: {image: r/p}}", "spec.packages.pp.version");
    accepted("packages: {pp: {version: 1.0.0, image: r/p}}");
    refused("packages: {pp: {version: 1.0.0, image: r/p x}}", "spec.packages.pp.image");
    refused("packages: {pp: {version: 1.0.0, image: \"\"}}", "spec.packages.pp.image");
    accepted("packages: {pp: {version: 1.0.0, image: localhost:5000/r/p}}");
    refused(with("containerSHA: sha256:ABC"), "spec.packages.pp.containerSHA");
    refused(with("containerSHA: " + SHA_OF_ZEROS + "0"), "spec.packages.pp.containerSHA");
    accepted(with("containerSHA: " + SHA_OF_ZEROS));
    refused(with("interrupt: {type: restart}"), "spec.packages.pp.interrupt.type");
    refused(with("interrupt: {}"), "spec.packages.pp.interrupt.type");
    refused(
        with("configInterrupts: {a: {type: restart}}"), "spec.packages.pp.configInterrupts.a.type");
    refused(with("configInterrupts: {a: {}}"), "spec.packages.pp.configInterrupts.a.type");
    for (String type : List.of("service", "reboot", "noop", "restartAllServices")) {
      accepted(with("interrupt: {type: " + type + "}"));
    }
    refused(with("name: Tuning"), "spec.packages.pp.name");
    refused(with("name: " + "a".repeat(44)), "spec.packages.pp.name");
    accepted(with("name: " + "a".repeat(43)));
    accepted(with("stageTimeout: 10m"));
    accepted(with("stageTimeout: 0"));
    refused(with("stageTimeout: 1 h"), "spec.packages.pp.stageTimeout");
    refused(with("resources: {cpuLimit: 1 core}"), "spec.packages.pp.resources.cpuLimit");
    refused(with("resources: {memoryLimit: 1MB}"), "spec.packages.pp.resources.memoryLimit");
    accepted(resources("1", "1"));
    accepted(resources("500m", "'1e3'"));
  }

  private void listRows() {
    refused(with("env: [{value: x}]"), "spec.packages.pp.env[0].name");
    refused(
        with("env: [{name: A, valueFrom: {secretKeyRef: {name: s}}}]"),
        "spec.packages.pp.env[0].valueFrom.secretKeyRef.key");
    accepted(with("env: [{name: A, value: x}]"));
    accepted(with("env: [{name: A, valueFrom: {secretKeyRef: {name: s, key: k}}}]"));
    refused(
        "nodeSelectors: {matchExpressions: [{operator: Exists}]}",
        "spec.nodeSelectors.matchExpressions[0].key");
    refused(
        "podNonInterruptLabels: {matchExpressions: [{key: a}]}",
        "spec.podNonInterruptLabels.matchExpressions[0].operator");
    accepted("nodeSelectors: {matchExpressions: [{key: a, operator: Exists}]}");
  }

  private void policyRows() {
    refusedPolicy("{}", "spec.default");
    acceptedPolicy("{default: {budget: {count: 1}}}");
    String budget = "default: {budget: {count: 1}}";
    refusedPolicy(
        "{" + budget + ", compartments: [{selector: {}, budget: {count: 1}}]}",
        "spec.compartments[0].name");
    refusedPolicy(
        "{" + budget + ", compartments: [{name: \"\", selector: {}, budget: {count: 1}}]}",
        "spec.compartments[0].name");
    refusedPolicy(
        "{" + budget + ", compartments: [{name: a, budget: {count: 1}}]}",
        "spec.compartments[0].selector");
    refusedPolicy(
        "{" + budget + ", compartments: [{name: a, selector: {}}]}", "spec.compartments[0].budget");
    acceptedPolicy("{" + budget + ", compartments: [{name: a, selector: {}, budget: {count: 1}}]}");
    rows.add(new Row("a DeploymentPolicy without a spec", manifest("DeploymentPolicy", ""), ""));
  }

  private void policyBoundRows() {
    for (String strategy : List.of("fixed", "linear", "exponential")) {
      bounds(strategy, "initialBatch", "0", "1");
      bounds(strategy, "failureThreshold", "0", "1");
      bounds(strategy, "batchThreshold", "0", "1");
      bounds(strategy, "batchThreshold", "101", "100");
      bounds(strategy, "safetyLimit", "0", "1");
      bounds(strategy, "safetyLimit", "101", "100");
    }
    bounds("linear", "delta", "0", "1");
    bounds("exponential", "growthFactor", "1", "2");
    acceptedPolicy("{default: {budget: {count: 1}, strategy: {fixed: {failureThreshold: null}}}}");
    refusedPolicy("{default: {budget: {percent: 0}}}", "spec.default.budget.percent");
    refusedPolicy("{default: {budget: {percent: 101}}}", "spec.default.budget.percent");
    acceptedPolicy("{default: {budget: {percent: 1}}}");
    refusedPolicy("{default: {budget: {count: 0}}}", "spec.default.budget.count");
  }

  private void bounds(String strategy, String parameter, String bad, String good) {
    String spec = "{default: {budget: {count: 1}, strategy: {%s: {%s: %s}}}}";
    refusedPolicy(
        spec.formatted(strategy, parameter, bad),
        "spec.default.strategy." + strategy + "." + parameter);
    acceptedPolicy(spec.formatted(strategy, parameter, good));
  }

  /// Sets all four resource fields, as the webhook requires.
  private static String resources(String cpu, String memory) {
    return with(
        "resources: {cpuRequest: %s, cpuLimit: %s, memoryRequest: %s, memoryLimit: 1Gi}"
            .formatted(cpu, cpu, memory));
  }

  private static String with(String member) {
    return "packages: {pp: {version: 1.0.0, image: r/p, " + member + "}}";
  }

  private void refused(String spec, String at) {
    rows.add(new Row(spec, manifest("NodeWright", "spec: {" + spec + "}"), at));
  }

  private void accepted(String spec) {
    refused(spec, "");
  }

  private void refusedPolicy(String spec, String at) {
    rows.add(new Row(spec, manifest("DeploymentPolicy", "spec: " + spec), at));
  }

  private void acceptedPolicy(String spec) {
    refusedPolicy(spec, "");
  }

  private String manifest(String kind, String spec) {
    return """
        apiVersion: nodewright.nvidia.com/v1alpha1
        kind: %s
        metadata: {name: schema-rule-%d}
        %s
        """
        .formatted(kind, rows.size(), spec);
  }
}
